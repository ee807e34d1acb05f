import { type Document, isAlias, isMap, isScalar, isSeq, parseDocument, type Scalar, visit } from "yaml";
import { Refusal } from "../api/api";
import { isPlain, Verbatim } from "./yaml";

/** The structure of a YAML text. What a scalar such as `on` or `0755` means is left to the server. */
export type Tree = string | Verbatim | Tree[] | Fields;
export interface Fields {
  [key: string]: Tree | undefined;
}

/** Aliases of aliases could otherwise fill the memory. The server has the same limit. */
const MAX_ALIASED_NODES = 100_000;

export const isFields = (tree: Tree | undefined): tree is Fields =>
  typeof tree === "object" && !Array.isArray(tree) && !(tree instanceof Verbatim);

/** The value of a key, and not that of a property which all objects inherit. */
export const fieldOf = (tree: Tree | undefined, key: string) =>
  isFields(tree) && Object.hasOwn(tree, key) ? tree[key] : undefined;

/** Whether two trees have the same values. The order of keys does not count. */
export function isSame(a: Tree | undefined, b: Tree | undefined): boolean {
  if (a instanceof Verbatim && b instanceof Verbatim) return a.text === b.text;
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, index) => isSame(item, b[index]));
  if (isFields(a) && isFields(b)) return Object.keys({ ...a, ...b }).every((key) => isSame(fieldOf(a, key), fieldOf(b, key)));
  return a === b;
}

/** Parses a document as far as it can be read. All of its scalars are texts. */
export const parseLeniently = (text: string) => parseDocument(text, { schema: "failsafe", uniqueKeys: false });

/** The parser's own check compares each key with all others, which takes minutes for a large map. */
function refuseRepeatedKeys(document: Document, text: string): void {
  visit(document, {
    Map(_key, { items }) {
      const seen = new Set<unknown>();
      for (const { value, range } of items.map(({ key }) => key).filter(isScalar)) {
        if (seen.has(value)) throw new Refusal(400, `line ${text.slice(0, range?.[0]).split("\n").length}: the key is repeated`);
        seen.add(value);
      }
    },
  });
}

/** @throws Refusal with the first syntax error of a text's document, if it has one */
export function refuseErrors(document: Document, text: string): void {
  const [error] = document.errors;
  if (error) throw new Refusal(400, `line ${error.linePos?.[0].line}: ${error.message.replace(/ at line \d+.*/s, "")}`);
  refuseRepeatedKeys(document, text);
}

function scalarOf({ value, type, tag }: Scalar): Tree {
  const text = String(value ?? "");
  if (tag === "tag:yaml.org,2002:str") return text;
  if (tag) throw new Refusal(400, `the page cannot read the tag ${tag}`);
  if (type !== "PLAIN" || isPlain(text) || text.includes("\n")) return text;
  return new Verbatim(text || "null");
}

/** @throws Refusal if the text is not one valid document */
export function treeOf(text: string): Tree {
  const document = parseLeniently(text);
  refuseErrors(document, text);
  let aliasedNodes = 0;
  const convert = (node: unknown, aliases: unknown[]): Tree => {
    if (aliases.length > 0) aliasedNodes++;
    if (aliasedNodes > MAX_ALIASED_NODES || aliases.includes(node))
      throw new Refusal(400, "the aliases expand to too many values");
    if (isAlias(node)) {
      const anchored = node.resolve(document);
      if (anchored === undefined) throw new Refusal(400, `the anchor ${node.source} is unknown`);
      return convert(anchored, [...aliases, node]);
    }
    if (isScalar(node)) return scalarOf(node);
    if (isSeq(node)) return node.items.map((item) => convert(item, aliases));
    if (!isMap(node)) return new Verbatim("null");
    const entries = node.items.flatMap(({ key, value }): [string, Tree | undefined][] => {
      const tree = convert(value, aliases);
      const isMergeKey = isScalar(key) && key.type === "PLAIN" && key.value === "<<";
      if (!isMergeKey) return [[String(isScalar(key) ? key.value : key), tree]];
      // Of several merged maps, the first has priority.
      return [tree].flat().filter(isFields).toReversed().flatMap(Object.entries);
    });
    return Object.fromEntries(entries);
  };
  return convert(document.contents, []);
}
