import { expect, test } from "vitest";
import { differsOnlyInStatus, withVersionOf } from "./versions";

test("only the object's own version is replaced", () => {
  const text = (version: number) => `metadata:\n  a:\n    resourceVersion: "0"\n  resourceVersion: "${version}"\n`;
  expect(withVersionOf(`${text(1)}mine: 1\n`, text(2))).toBe(`${text(2)}mine: 1\n`);
});

test("a change of the status is told from others", () => {
  const text = (version: number, ready: number, last: number) =>
    `metadata:\n  resourceVersion: "${version}"\nstatus:\n  ready: ${ready}\nspec:\n  status: ${last}\n`;
  expect(differsOnlyInStatus(text(1, 0, 0), text(2, 1, 0))).toBe(true);
  expect(differsOnlyInStatus(text(1, 0, 0), text(2, 1, 1))).toBe(false);
});
