import { expect, test } from "vitest";
import { joined, manifests } from "./manifest";

const map = (name: string) => ({ apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace: "shop" } });
const heads = (text: string) => manifests(text).map(({ kind, namespace, name }) => `${kind} ${namespace}/${name}`);

test.each([0, 2, "\t"])("JSON is read, and a List is its items, with the indent %j", (indent) => {
  expect(heads(JSON.stringify(map("a"), null, indent))).toEqual(["ConfigMap shop/a"]);
  const list = JSON.stringify({ apiVersion: "v1", kind: "List", items: [map("a"), map("b")] }, null, indent);
  expect(manifests(list).map(({ text }) => JSON.parse(text))).toEqual([map("a"), map("b")]);
});

const LIST = `apiVersion: v1
items:
- apiVersion: v1
  kind: Secret
  metadata: {name: a}
- apiVersion: v1
  kind: Pod
  metadata:
    name: b
kind: List
---
apiVersion: v1
kind: Node
`;

test("each object keeps the numbers of its lines", () => {
  const lines = manifests(LIST).map(({ text }) => text.split("\n").findIndex((line) => line.includes("kind:")) + 1);
  expect(lines).toEqual([4, 7, 13]);
});

test("the rest of a List can be read again", () => {
  expect(heads(joined(manifests(LIST).slice(1)))).toEqual(["Pod /b", "Node /"]);
});

test("a List that cannot be divided is refused", () => {
  expect(() => manifests("kind: List\nitem: []")).toThrow("A List needs the list items.");
  expect(() => manifests("kind: List\nitems: [a]")).toThrow("Each item of a List must be an object.");
  expect(() => manifests("kind: List\nitems: []\nitems: []")).toThrow(/^line 3: /);
});

test("the rest of a List loses only the indentation of the List", () => {
  expect(joined(manifests(LIST).slice(1, 2))).toBe("apiVersion: v1\nkind: Pod\nmetadata:\n  name: b\n");
});
