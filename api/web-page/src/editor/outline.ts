/** A step into the items of a list. */
export const ITEM = "-";

/** Where the cursor is in a YAML text. */
export interface Place {
  /** the keys that lead to the map in which it is */
  path: string[];
  /** the key whose value is being typed; null while a key is */
  key: string | null;
  /** what there is of the key or the value */
  typed: string;
  /** the keys that the map has in other lines */
  taken: string[];
}

interface Step {
  column: number;
  name: string;
  line: number;
}

const LINE = /^( *(?:- +|-$)*)(?:("[^"]*"|'[^']*'|[^\s#"'][^#]*?):(?: +|$))?(.*)$/s;
const BLOCK = /^[|>][-+\d]*\s*(#.*)?$/;
const SEPARATOR = /^---(?:[ \t]+(?:#.*)?)?\r?$/m;

const unquoted = (text: string) => text.replace(/^(["'])(.*)\1$/, "$2");

interface Line {
  parents: Step[];
  key: string | null;
  rest: string;
}

/**
 * The parents of each line; null within a block of text. Only indentation counts, since a parser gives up on the half
 * lines of somebody who types.
 */
function outline(lines: string[]): (Line | null)[] {
  let open: Step[] = [];
  let blockColumn = Number.POSITIVE_INFINITY;
  return lines.map((text, line) => {
    const [, start = "", key, rest = ""] = LINE.exec(text) ?? [];
    const isBlank = /^\s*(#|$)/.test(text);
    if (text.search(/[^ ]|$/) > blockColumn) return null;
    let parents = open;
    for (const { index } of start.matchAll(/-/g)) {
      // The items of a list may be in the column of its key.
      parents = parents.filter(({ column, name }) => column < index || (column === index && name !== ITEM));
      parents.push({ column: index, name: ITEM, line });
    }
    parents = parents.filter(({ column }) => column < start.length);
    if (!isBlank) {
      open = key === undefined ? parents : [...parents, { column: start.length, name: unquoted(key), line }];
      blockColumn = BLOCK.test(rest) ? (open.at(-1)?.column ?? 0) : Number.POSITIVE_INFINITY;
    }
    return { parents, key: key === undefined ? null : unquoted(key), rest };
  });
}

/** The document of a text with several that contains a position, and the position in it. */
export function documentAt(text: string, position: number): [string, number] {
  const before = text.slice(0, position).split(SEPARATOR).at(-1) ?? "";
  return [before + text.slice(position).split(SEPARATOR)[0], before.length];
}

/** The documents of a text that are more than comments. Empty lines before each keep the numbers of its lines. */
export function documents(text: string): string[] {
  const all: string[] = [];
  let linesBefore = 0;
  for (const part of text.split(SEPARATOR)) {
    if (/^[ \t]*[^#\s]/m.test(part)) all.push("\n".repeat(linesBefore) + part);
    linesBefore += part.split("\n").length - 1;
  }
  return all;
}

export function placeOf(text: string, position: number): Place | null {
  const before = text.slice(0, position).split("\n");
  const all = outline([...before, ...text.slice(position).split("\n").slice(1)]);
  const here = all[before.length - 1];
  if (!here || !/^[\w./-]*$/.test(here.rest)) return null;
  const parent = here.parents.at(-1);
  const taken = all.flatMap((line) => (line?.key && line !== here && line.parents.at(-1) === parent ? [line.key] : []));
  return { path: here.parents.map(({ name }) => name), key: here.key, typed: here.rest, taken };
}

/** The kind of a document, also while it is being typed. Missing fields are empty. */
export function headOf(text: string): { apiVersion: string; kind: string } {
  const lines = outline(text.split(/\r?\n/));
  const value = (key: string) => {
    const found = lines.find((line) => line?.key === key && line.parents.length === 0);
    return unquoted(found?.rest.replace(/(^|\s)#.*/, "").trim() ?? "");
  };
  return { apiVersion: value("apiVersion"), kind: value("kind") };
}
