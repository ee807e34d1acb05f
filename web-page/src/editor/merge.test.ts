import { expect, test } from "vitest";
import { merge, withVersionOf } from "./merge";

const lines = (letters: string) => [...letters].join("\n");

test.each([
  ["aXcd", "abYd", "aXYd"],
  ["abcdX", "Ybcd", "YbcdX"],
  ["acd", "abcYd", "acYd"],
  ["aXcd", "aXcY", "aXcY"],
  ["aXYbcd", "abc", "aXYbc"],
])("%s and %s merge to %s", (mine, theirs, both) => {
  expect(merge(lines("abcd"), lines(mine), lines(theirs))).toBe(lines(both));
});

test.each([
  ["aXcd", "aYcd"],
  ["ad", "abYd"],
  ["abXcd", "abYcd"],
])("%s and %s do not merge", (mine, theirs) => {
  expect(merge(lines("abcd"), lines(mine), lines(theirs))).toBeNull();
});

test("only the object's own version is replaced", () => {
  const text = (version: number) => `metadata:\n  a:\n    resourceVersion: "0"\n  resourceVersion: "${version}"\n`;
  expect(withVersionOf(`${text(1)}mine: 1\n`, text(2))).toBe(`${text(2)}mine: 1\n`);
});
