import { afterEach, expect, test, vi } from "vitest";
import { Api, reason } from "./api";
import { withoutWaiting } from "./fake-time";
import { follow, type Row } from "./follow";
import { type Watch, watchResponse } from "./watch";

afterEach(() => vi.unstubAllGlobals());

const json = (value: unknown, code = 200) => new Response(JSON.stringify(value), { status: code });
const pod = (name: string, resourceVersion: string) => ({ metadata: { name, resourceVersion } });
const list = (resourceVersion: string, ...items: unknown[]) => json({ kind: "PodList", items, metadata: { resourceVersion } });
const events = (...all: [string, unknown][]) =>
  new Response(all.map(([type, object]) => JSON.stringify({ type, object })).join("\n"));

/** Follows until the answers are used up. Null stands for a lost connection. */
async function run(answers: (Response | null)[], api = new Api(""), asTable = false) {
  const end = new AbortController();
  const seen = { asked: [] as string[], states: [] as string[], failures: [] as string[], last: [] as Row[] };
  vi.stubGlobal("fetch", async (path: string) => {
    seen.asked.push(path);
    if (answers.length === 0) end.abort();
    return answers.shift() ?? Promise.reject(new TypeError("network"));
  });
  const changed = (objects: Map<string, Row>) => {
    seen.states.push([...objects.keys()].join());
    seen.last = [...objects.values()];
  };
  const failed = (failure: unknown) => seen.failures.push(reason(failure));
  await withoutWaiting(() => follow(api, "/api/v1/pods", asTable, end.signal, { changed, failed }, watchResponse()));
  return seen;
}

test("a collection follows its changes, and is listed again when the watch is too old", async () => {
  const { asked, states, last } = await run([
    list("2", pod("a", "1"), pod("b", "2")),
    events(["DELETED", pod("a", "3")], ["ADDED", pod("c", "4")], ["BOOKMARK", pod("", "7")]),
    events(["ERROR", { code: 410, metadata: {} }]),
    list("9", pod("d", "9")),
  ]);
  expect(states).toEqual(["a,b", "b", "b,c", "d"]);
  expect(asked.map((path) => /resourceVersion=(\d+)/.exec(path)?.[1] ?? "list")).toEqual(["list", "2", "7", "list", "9"]);
  expect(last[0]?.kind).toBe("Pod");
});

test("a lost connection is reported, and the collection continues when it is back", async () => {
  const { states, failures } = await run([null, null, list("1", pod("a", "1"))]);
  expect(failures).toEqual(["no connection to the cluster", "no connection to the cluster"]);
  expect(states).toEqual(["a"]);
});

test("the rows of a table follow their changes", async () => {
  const table = (status: string, resourceVersion: string) => ({
    apiVersion: "meta.k8s.io/v1",
    kind: "Table",
    metadata: { resourceVersion },
    rows: [{ cells: ["a", status], object: pod("a", resourceVersion) }],
  });
  const { last, asked } = await run([json(table("Running", "1")), events(["MODIFIED", table("Error", "5")])], new Api(""), true);
  expect(last.map(({ cells }) => cells)).toEqual([["a", "Error"]]);
  expect(asked[2]).toContain("resourceVersion=5");
});

test("without the right to watch, a collection is listed again and again", async () => {
  const { states, failures } = await run([list("1", pod("a", "1")), json({}, 403), list("2", pod("b", "2"))]);
  expect(states).toEqual(["a", "b"]);
  expect(failures).toEqual([]);
});

test("the past is read once", async () => {
  const { asked } = await run([list("1", pod("a", "1"))], new Api("").at("/troupe/at/1"));
  expect(asked).toEqual(["/troupe/at/1/api/v1/pods"]);
});

/** The seconds at which the first four watches begin, if each ends like this. */
async function watchTimes(ending: () => Promise<void>) {
  const end = new AbortController();
  const times: number[] = [];
  vi.stubGlobal("fetch", async () => ({ ok: true, json: async () => ({ metadata: { resourceVersion: "1" } }) }));
  const watch: Watch = async () => (times.push(Date.now()) === 4 ? end.abort() : ending());
  await withoutWaiting(() => follow(new Api(""), "/api/v1/pods", false, end.signal, { changed() {}, failed() {} }, watch));
  return times.map((time) => (time - (times[0] ?? 0)) / 1000);
}

test("a silent watch is replaced", async () => {
  expect(await watchTimes(() => new Promise(() => {}))).toEqual([0, 151, 302, 453]);
});

test("the pauses grow while only the watch fails", async () => {
  expect(await watchTimes(() => Promise.reject(new TypeError("network")))).toEqual([0, 1, 3, 7]);
});
