import { expect, test } from "vitest";
import { documentAt, documents, headOf, placeOf } from "./outline";

const at = (text: string) => placeOf(text.replace("‸", ""), text.indexOf("‸"));

test("a key knows its parents, and the keys before and after it", () => {
  expect(at("kind: Pod\nspec:\n  nodeName: a\n  host‸\n\n  priority: 1\nstatus:\n  phase: x")).toEqual({
    path: ["spec"],
    key: null,
    typed: "host",
    taken: ["nodeName", "priority"],
  });
  expect(at("kind: Pod\nspec:\n  a: b\n‸")).toMatchObject({ path: [], taken: ["kind", "spec"] });
});

test.each(["", "  "])("items of a list are maps of their own, indented by '%s'", (indent) => {
  const items = ["- name: a", "  tty: true", "- name: b", "  im‸", "- stdin: true"].map((line) => indent + line);
  expect(at(`containers:\n${items.join("\n")}`)).toEqual({ path: ["containers", "-"], key: null, typed: "im", taken: ["name"] });
  expect(at(`ports:\n${indent}- ‸`)?.path).toEqual(["ports", "-"]);
});

test("a value knows its key", () => {
  expect(at('"a.b/c":\n  restartPolicy: Al‸')).toMatchObject({ path: ["a.b/c"], key: "restartPolicy", typed: "Al" });
});

test("comments, quotes and blocks of text are no places", () => {
  expect(["# a‸", 'a: "b‸', "a: |\n  b:\n\n    c‸"].map(at)).toEqual([null, null, null]);
  expect(at("data:\n  a: |\n    b: c\n  d‸")).toMatchObject({ path: ["data"], taken: ["a"] });
});

test("the head of a document is not confused with deeper fields", () => {
  const text =
    'spec:\n  kind: Other\n  metadata:\n    namespace: no\napiVersion: "v1"\nkind: Pod # one\nmetadata:\n  namespace: shop';
  expect(headOf(text)).toEqual({ apiVersion: "v1", kind: "Pod" });
});

test("a text has several documents", () => {
  const text = "# nothing\n---\na: |\n  ---\n--- # next\nb: 2\n";
  expect(documents(text)).toEqual(["\n\na: |\n  ---\n", "\n\n\n\n\nb: 2\n"]);
  expect(documentAt(text, text.indexOf("2"))).toEqual(["\nb: 2\n", 4]);
});
