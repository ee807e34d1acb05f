import { expect, test } from "vitest";
import { clipped, finder, type Line, MAX_CHARACTERS, MAX_LINES, marked, merged } from "./lines";
import { sortable } from "./log";

const line = (text: string, second = "05") => ({ text, rank: sortable(`2026-01-02T03:04:${second}Z`) }) as Line;
const texts = (lines: { text: string }[]) => lines.map(({ text }) => text);

test("lines are in the order of their times, and else of their arrival", () => {
  const known = [line("a", "05"), line("c", "05.12"), line("e", "06")];
  expect(texts(merged(known, [line("b", "05.1"), line("d", "05.12")]))).toEqual(["a", "b", "c", "d", "e"]);
});

test("the oldest lines go when there are too many, or too much text", () => {
  const many = merged(
    Array.from({ length: MAX_LINES }, (_, index) => line(`${index}`)),
    [line("new")],
  );
  expect([many.length, many[0]?.text, many.at(-1)?.text]).toEqual([MAX_LINES, "1", "new"]);
  const half = line("x".repeat(MAX_CHARACTERS / 2));
  expect(merged([line("old"), half], [half])).toEqual([half, half]);
  expect(clipped("x".repeat(16_005))).toBe(`${"x".repeat(16_000)}… (5 more characters)`);
});

test("a search ignores case, takes signs as they are, and crosses colours", () => {
  const spans = ["xA", ".ba.b", "a-b"].map((text) => ({ text, colour: "", background: "", decorations: [] }));
  const parts = marked({ text: "xA.ba.ba-b", spans }, finder("a.b"));
  expect(parts.map(({ text, isMatch }) => (isMatch ? `[${text}]` : text))).toEqual(["x", "[A]", "[.b]", "[a.b]", "a-b"]);
});
