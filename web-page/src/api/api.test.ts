import { afterEach, expect, test, vi } from "vitest";
import { Api, follow, lines, warnings } from "./api";
import { withoutWaiting } from "./fake-time";

afterEach(() => vi.unstubAllGlobals());

const json = (value: unknown, code = 200) => new Response(JSON.stringify(value), { status: code });
const pod = (uid: string, revision: string) => ({ metadata: { name: uid, uid, resourceVersion: revision } });

test("lines may arrive in parts", async () => {
  const bytes = new TextEncoder().encode("größe\n\nzwei\nend");
  const body = new ReadableStream<Uint8Array>({
    start(controller) {
      for (const byte of bytes) controller.enqueue(Uint8Array.of(byte));
      controller.close();
    },
  });
  const read: string[] = [];
  for await (const line of lines(body)) read.push(line);
  expect(read).toEqual(["größe", "", "zwei", "end"]);
});

test("a refusal has the server's words", async () => {
  vi.stubGlobal("fetch", async () => json({ message: "pods is forbidden" }, 403));
  await expect(new Api("t").get("/api/v1/pods")).rejects.toMatchObject({ code: 403, message: "pods is forbidden" });
});

test("a collection follows its changes, and is listed again when the watch is too old", async () => {
  const end = new AbortController();
  const answers = [
    json({ items: [pod("a", "1"), pod("b", "2")], metadata: { resourceVersion: "2" } }),
    new Response(
      [
        { type: "DELETED", object: pod("a", "3") },
        { type: "ADDED", object: pod("c", "4") },
        { type: "BOOKMARK", object: pod("", "7") },
        { type: "ERROR", object: { code: 410, metadata: {} } },
      ]
        .map((event) => `${JSON.stringify(event)}\n`)
        .join(""),
    ),
    json({ items: [pod("d", "9")], metadata: { resourceVersion: "9" } }),
  ];
  const asked: string[] = [];
  vi.stubGlobal("fetch", async (path: string) => {
    asked.push(path);
    const answer = answers.shift();
    if (answer) return answer;
    end.abort();
    throw new TypeError("network");
  });
  const seen: string[] = [];
  const changed = (objects: Map<string, unknown>) => seen.push([...objects.keys()].join());
  await withoutWaiting(() => follow(new Api(""), "/api/v1/pods", "Pod", end.signal, changed, () => {}));
  expect(seen).toEqual(["a,b", "b", "b,c", "d"]);
  expect(asked[1]).toContain("resourceVersion=2");
  expect(asked[2]).toBe("/api/v1/pods");
});

test("a lost connection is reported, and the collection continues when it is back", async () => {
  const end = new AbortController();
  let requests = 0;
  vi.stubGlobal("fetch", async () => {
    requests++;
    if (requests < 3) throw new TypeError("network");
    if (requests === 3) return json({ items: [pod("a", "1")], metadata: { resourceVersion: "1" } });
    end.abort();
    return new Response("");
  });
  const said: (string | null)[] = [];
  const failed = (reason: string | null) => said.push(reason);
  await withoutWaiting(() => follow(new Api(""), "/api/v1/pods", "Pod", end.signal, () => {}, failed));
  expect(said).toEqual(["no connection to the cluster", "no connection to the cluster", null]);
});

test("warnings are read from their header", () => {
  const header = '299 - "unknown field \\"spec.a\\"", 299 - "a, b"';
  expect(warnings(new Response("", { headers: { Warning: header } }))).toEqual(['unknown field "spec.a"', "a, b"]);
});
