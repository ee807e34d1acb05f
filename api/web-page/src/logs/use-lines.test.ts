import { afterEach, expect, test, vi } from "vitest";
import { Api } from "../api/api";
import { Collector } from "./use-lines";

afterEach(() => vi.unstubAllGlobals());

/** Follows a container that is restarted after its first line was read. */
async function restart(previous: () => Response) {
  vi.stubGlobal("location", { protocol: "http:" });
  vi.stubGlobal("fetch", async (path: string) =>
    path.includes("previous=true") ? previous() : new Response("2026-01-02T03:04:05Z start\n"),
  );
  const collector = new Collector(new Api(""), { previous: false, follow: true, lines: 100 });
  const source = { key: "uid/main", namespace: "shop", pod: "web", container: "main" };
  const awaitChange = () => vi.waitUntil(() => collector.flush() && collector.lines.length > 0, { timeout: 60_000 });
  collector.read([{ ...source, restarts: 0 }]);
  await awaitChange();
  collector.read([{ ...source, restarts: 1 }]);
  await awaitChange();
  const shown = { lines: collector.lines.map(({ text }) => text), gaps: [...collector.gaps.values()] };
  collector.read([]);
  return shown;
}

test("the last words before a restart come from the previous run, and no line twice", async () => {
  const previous = () => new Response("2026-01-02T03:04:05Z start\n2026-01-02T03:04:06Z boom\n");
  expect(await restart(previous)).toEqual({ lines: ["start", "boom"], gaps: [] });
});

test("last words that cannot be read are said to be missing", async () => {
  const { gaps } = await restart(() => new Response('{"message": "it is gone"}', { status: 400 }));
  expect(gaps).toEqual(["The last lines of web/main before a restart may be missing: it is gone"]);
});
