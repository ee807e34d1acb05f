import { afterEach, expect, test, vi } from "vitest";
import { Api, explanation, lines, warnings } from "./api";

afterEach(() => vi.unstubAllGlobals());

const json = (value: unknown, code = 200) => new Response(JSON.stringify(value), { status: code });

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

test("only the API has a past", async () => {
  const asked: string[] = [];
  vi.stubGlobal("fetch", async (path: string) => json(asked.push(path)));
  const then = new Api("").at("/troupe/at/7");
  for (const path of ["/api", "/apis/apps/v1/deployments", "/troupe/extent"]) await then.get(path);
  expect(asked).toEqual(["/troupe/at/7/api", "/troupe/at/7/apis/apps/v1/deployments", "/troupe/extent"]);
});

test("warnings are read from their header", () => {
  const header = '299 - "unknown field \\"spec.a\\"", 299 - "a, b"';
  expect(warnings(new Response("", { headers: { Warning: header } }))).toEqual(['unknown field "spec.a"', "a, b"]);
});

test("a line that is too long is cut", async () => {
  const body = new ReadableStream<Uint8Array>({
    start(controller) {
      for (const part of ["abcdef", "gh", "i\nabcd\nx"]) controller.enqueue(new TextEncoder().encode(part));
      controller.close();
    },
  });
  const read: string[] = [];
  for await (const line of lines(body, 4)) read.push(line);
  expect(read).toEqual(["abcd…", "abcd", "x"]);
});

test("a refusal names its field, line or budget, and has no hex dump", () => {
  const withCause = (cause: object) => ({ message: "general", details: { causes: [cause] } });
  expect(explanation(400, withCause({ field: "spec.size", message: "wrong" }))).toBe("spec.size: wrong");
  expect(explanation(429, withCause({ reason: "DisruptionBudget", message: "db needs 2" }))).toBe("db needs 2");
  expect(explanation(422, withCause({ field: "spec.size", message: "wrong" }))).toBe("general");
  const unread = "the object provided is unrecognized (must be of type Pod): yaml: line 2";
  expect(explanation(400, { message: `${unread} (6b696e64 ...)` })).toBe(unread);
  expect(explanation(502, {})).toBe("the server answered with 502");
});
