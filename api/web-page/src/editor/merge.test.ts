import { expect, test } from "vitest";
import { merge as mergeWith, type Side } from "./merge";
import type { Schema } from "./schema";
import { toYaml } from "./yaml";

const keyed = (...keys: string[]): Schema => ({
  "x-kubernetes-list-map-keys": keys,
  items: { properties: { protocol: { default: "TCP" } } },
});
const properties = { env: keyed("name"), items: keyed("name"), mounts: keyed("mountPath"), ports: keyed("port", "protocol") };
const merge = (base: string, mine: string, theirs: string, winner?: Side) =>
  mergeWith({ schemas: {}, schema: { properties } }, base, mine, theirs, winner);

const pod = (image: string, env: Record<string, string>) =>
  toYaml({ env: Object.entries(env).map(([name, value]) => ({ name, value })), image });

test("a value does not move to the variable that has replaced its own", () => {
  const texts = [pod("old", { DEBUG: "on" }), pod("old", { DEBUG: "off" }), pod("new", { PAYMENTS: "on" })] as const;
  const conflicts = ["env[DEBUG]"];
  expect(merge(...texts, "mine")).toEqual({ text: pod("new", { PAYMENTS: "on", DEBUG: "off" }), conflicts });
  expect(merge(...texts, "theirs")).toEqual({ text: pod("new", { PAYMENTS: "on" }), conflicts });
});

test("a conflict keeps the unrelated changes of both sides", () => {
  const texts = [pod("a", { X: "1", Y: "1" }), pod("b", { X: "2", Y: "1" }), pod("c", { X: "1", Y: "2" })] as const;
  expect(merge(...texts, "mine")).toEqual({ text: pod("b", { X: "2", Y: "2" }), conflicts: ["image"] });
  expect(merge(...texts, "theirs").text).toBe(pod("c", { X: "2", Y: "2" }));
});

const list = (names: string) => toYaml({ items: [...names].map((name) => ({ name: `item-${name}` })) });

test.each([
  ["aXcd", "abYd", "aYXd"],
  ["abcdX", "Ybcd", "YbcdX"],
  ["acd", "abcYd", "acYd"],
  ["aXcd", "aXcY", "aXcY"],
  ["dabc", "abXcd", "dabXc"],
  ["abXcd", "dcba", "dcbXa"],
])("the lists %s and %s merge to %s", (mine, theirs, both) => {
  expect(merge(list("abcd"), list(mine), list(theirs))).toEqual({ text: list(both), conflicts: [] });
});

test("two new orders are a conflict, and so are two changes of a list without names", () => {
  expect(merge(list("abc"), list("bac"), list("acb")).conflicts).toEqual(["items"]);
  expect(merge("args: [--debug, a]", "args: [--debug, b]", "args: [--pay, a]").conflicts).toEqual(["args"]);
});

test("a port without a name is known by its number and protocol, which has a default", () => {
  const base = "ports: [{port: 80, protocol: TCP, to: 1}]";
  const theirs = "ports: [{port: 80, protocol: TCP, to: 1}, {port: 80, protocol: UDP}]";
  expect(merge(base, "ports: [{port: 80, to: 2}]", theirs)).toEqual({
    text: toYaml({
      ports: [
        { port: 80, to: 2 },
        { port: 80, protocol: "UDP" },
      ],
    }),
    conflicts: [],
  });
});

test("an item that both sides have replaced is a conflict, and does not become two", () => {
  const mounts = (path: string) => `mounts: [{mountPath: ${path}}]`;
  expect(merge(mounts("/a"), mounts("/b"), mounts("/c")).conflicts).toEqual(["mounts"]);
});

test("in a list without keys, the change of a removed item is a conflict, and that of another is none", () => {
  const base = "rules: [{verb: get}, {verb: list}]";
  expect(merge(base, "rules: [{verb: list}]", "rules: [{verb: delete}, {verb: list}]").conflicts).toEqual(["rules"]);
  expect(merge(base, "rules: [{verb: list}]", "rules: [{verb: get}, {verb: watch}]")).toEqual({
    text: toYaml({ rules: [{ verb: "watch" }] }),
    conflicts: [],
  });
});

test("a change within a map that the other side has removed is a conflict", () => {
  expect(merge("limits: {cpu: 1}", "limits: {cpu: 2}", "requests: {cpu: 1}").conflicts).toEqual(["limits"]);
});

test("scalars keep their meaning for the server", () => {
  const mine = 'a: 0755\nb: "0755"\nc: on\nd: "on"\ne: 9223372036854775807\nf: |\n  one\n  two\ng: 1\n';
  expect(merge("g: 1\n", mine, "g: 2\n").text).toBe(mine.replace("g: 1", "g: 2"));
});

test("aliases stand for their values, within limits", () => {
  expect(merge("k: 1", "k: 1\na: &a {p: 1}\nb: {<<: *a, q: 2}", "k: 2").text).toBe("k: 2\na:\n  p: 1\nb:\n  p: 1\n  q: 2\n");
  expect(() => merge("k: 1", "a: &a [*a]", "k: 2")).toThrow("the aliases expand to too many values");
});

test("a text without the version and the status gets the new ones", () => {
  const object = (version: string, spec: string) => toYaml({ metadata: { resourceVersion: version }, spec, status: version });
  expect(merge(object("v1", "old"), "metadata: {}\nspec: new\n", object("v2", "old"))).toEqual({
    text: object("v2", "new"),
    conflicts: [],
  });
});

test("a text with a syntax error is not merged", () => {
  expect(() => merge("a: 1", "a: 1\nb: [", "a: 2")).toThrow(/^line 2: /);
});
