import { diffArrays } from "diff";

export interface DiffLine {
  sign: " " | "+" | "-";
  text: string;
}

/** Beyond this many changed lines, the search would block the page. The texts are then shown as removed and added. */
const MAX_EDITS = 2000;

const linesOf = (text: string) => (text === "" ? [] : text.replace(/\n$/, "").split("\n"));
const signed = (sign: DiffLine["sign"], lines: string[]) => lines.map((text): DiffLine => ({ sign, text }));

/** All lines of two texts, with as few marked as possible. */
export function diffLines(before: string, after: string): DiffLine[] {
  const a = linesOf(before);
  const b = linesOf(after);
  const runs = diffArrays(a, b, { maxEditLength: MAX_EDITS });
  if (!runs) return [...signed("-", a), ...signed("+", b)];
  return runs.flatMap(({ added, removed, value }) => signed(added ? "+" : removed ? "-" : " ", value));
}

/** Replaces each run of lines that are far from any change by their number. */
export function folded(lines: DiffLine[], context = 3): (DiffLine | number)[] {
  const shown: (DiffLine | number)[] = [];
  lines.forEach((line, index) => {
    const last = shown.at(-1);
    if (lines.slice(Math.max(0, index - context), index + context + 1).some(({ sign }) => sign !== " ")) shown.push(line);
    else if (typeof last === "number") shown[shown.length - 1] = last + 1;
    else shown.push(1);
  });
  return shown;
}
