import { afterEach, expect, test, vi } from "vitest";
import { Api } from "../api/api";
import { type Accepted, changesStatus, replace } from "./replace";
import { toYaml } from "./yaml";

afterEach(() => vi.unstubAllGlobals());

const object = (version: string, image: string, replicas: number, ready: number) => ({
  metadata: { resourceVersion: version },
  spec: { image, replicas },
  status: { ready },
});
const draft = { base: toYaml(object("v1", "old", 1, 0)), text: toYaml(object("v1", "new", 1, 0)) };

/** A server that has this object in version v2, and answers with the text that it accepts. */
function serve(present: object) {
  vi.stubGlobal("fetch", async (_path: string, { body }: RequestInit) => {
    if (typeof body !== "string") return Response.json(present);
    return body.includes("v2") ? new Response(body) : Response.json({ message: "conflict" }, { status: 409 });
  });
}

test("a new status is no conflict", async () => {
  serve(object("v2", "old", 1, 1));
  const result = await replace(new Api(""), "/web", draft, false);
  expect("response" in result && (await result.response.text())).toBe(toYaml(object("v2", "new", 1, 1)));
});

test("the user decides about every other change", async () => {
  serve(object("v2", "old", 5, 0));
  expect(await replace(new Api(""), "/web", draft, false)).toEqual({ theirs: toYaml(object("v2", "old", 5, 0)) });
});

test("a text without a resourceVersion gets that of its base", async () => {
  vi.stubGlobal("fetch", async (_path: string, { body }: RequestInit) => new Response(body));
  const sent = async (text: string) =>
    ((await replace(new Api(""), "/web", { ...draft, text }, false)) as Accepted).response.text();
  expect(await sent("metadata:\n    name: a\n")).toBe("metadata:\n    resourceVersion: v1\n    name: a\n");
  expect(await sent('metadata:\n  name: a\n  resourceVersion: ""\nspec: {}\n')).toBe(
    "metadata:\n  resourceVersion: v1\n  name: a\nspec: {}\n",
  );
  await expect(sent("metadata: {name: a}\n")).rejects.toMatchObject({ code: 400 });
});

test("a second document is refused before any request", async () => {
  vi.stubGlobal("fetch", async () => new Response("saved"));
  const saved = (rest: string) => replace(new Api(""), "/web", { ...draft, text: draft.text + rest }, false);
  await expect(saved("---\nkind: Service\n")).rejects.toThrow("This tab edits one object");
  await expect(saved("---\n# nothing\n")).resolves.toHaveProperty("response");
});

test("a change of the status is noticed, and its removal is none", () => {
  const changes = (text: string) => changesStatus({ base: draft.base, text });
  expect(changes(toYaml(object("v1", "old", 1, 5)))).toBe(true);
  expect([draft.text, "status: {ready: 0} # same", "spec: {}", "status: {}", "a: ["].filter(changes)).toEqual([]);
});
