import { type Fields, fieldOf, isFields, isSame, type Tree, treeOf } from "./tree";
import { toYaml } from "./yaml";

export type Side = "mine" | "theirs";

/** A value in the text from which both sides began, and in those of both. It is undefined where it is missing. */
type Versions<T = Tree | undefined> = Record<"base" | Side, T>;

/** Chooses the value of a field that both sides have changed in different ways. */
type Decide = (path: string, versions: Versions) => Tree | undefined;

const mapped = <A, B>({ base, mine, theirs }: Versions<A>, convert: (one: A) => B): Versions<B> => ({
  base: convert(base),
  mine: convert(mine),
  theirs: convert(theirs),
});

/** The server counts these, so a text that lacks them has not changed them. */
const COUNTERS = ["metadata.resourceVersion", "metadata.generation"];

/** The items of a list by their names; null unless each has a name of its own. Other items cannot be recognized after a change. */
function byName(list: Tree | undefined = []): Map<string, Tree> | null {
  if (!Array.isArray(list)) return null;
  const items = new Map<string, Tree>();
  for (const item of list) {
    const name = fieldOf(item, "name");
    if (typeof name !== "string" || items.has(name)) return null;
    items.set(name, item);
  }
  return items;
}

/** The names of `leading` in its order. Each name that only `other` has follows the one that it follows there. */
function interleaved(leading: string[], other: string[]): string[] {
  const names = [...leading];
  let next = 0;
  for (const name of other) {
    if (!names.includes(name)) names.splice(next, 0, name);
    next = names.indexOf(name) + 1;
  }
  return names;
}

function hasSameOrder(a: string[], b: string[]): boolean {
  const commonOfA = a.filter((name) => b.includes(name));
  const commonOfB = b.filter((name) => a.includes(name));
  return isSame(commonOfA, commonOfB);
}

/** The order of a merged list, which matters for init containers and variables; null if the sides have chosen different ones. */
function mergedOrder({ base, mine, theirs }: Versions<string[]>): string[] | null {
  if (hasSameOrder(base, theirs) || hasSameOrder(mine, theirs)) return interleaved(mine, theirs);
  return hasSameOrder(base, mine) ? interleaved(theirs, mine) : null;
}

function mergedList(path: string, lists: Versions, decide: Decide): Tree | undefined {
  const { base, mine, theirs } = mapped(lists, byName);
  if (base === null || mine === null || theirs === null) return decide(path, lists);
  const items = { base, mine, theirs };
  const names = mergedOrder(mapped(items, (list) => [...list.keys()]));
  if (names === null) return decide(path, lists);
  const all = names.map((name) => {
    const item = mapped(items, (list) => list.get(name));
    return merged(`${path}[${name}]`, item, decide);
  });
  return all.filter((item) => item !== undefined);
}

function mergedFields(path: string, maps: Versions, keys: string[], decide: Decide): Fields {
  const entries = keys.map((key) => {
    const field = mapped(maps, (map) => fieldOf(map, key));
    return [key, merged(path === "" ? key : `${path}.${key}`, field, decide)];
  });
  return Object.fromEntries(entries);
}

function merged(path: string, versions: Versions, decide: Decide): Tree | undefined {
  const { base, mine, theirs } = versions;
  const isStatusLeftOut = path === "status" && mine === undefined;
  if (COUNTERS.includes(path) || isStatusLeftOut || isSame(base, mine)) return theirs;
  if (isSame(base, theirs) || isSame(mine, theirs)) return mine;
  if (isFields(mine) && isFields(theirs)) return mergedFields(path, versions, Object.keys({ ...mine, ...theirs }), decide);
  if (Array.isArray(mine) && Array.isArray(theirs)) return mergedList(path, versions, decide);
  return decide(path, versions);
}

export interface Merge {
  /** without the comments of the user's text */
  text: string;
  /** the fields that both sides have changed in different ways */
  conflicts: string[];
}

/**
 * An object with the changes of both sides. It merges fields and not lines, since the line of a value does not say whose value it is.
 *
 * @param winner the side whose value a field with a conflict gets
 * @throws Refusal if a text cannot be parsed
 */
export function merge(base: string, mine: string, theirs: string, winner: Side = "mine"): Merge {
  const conflicts: string[] = [];
  const tree = merged("", mapped({ base, mine, theirs }, treeOf), (path, versions) => {
    conflicts.push(path);
    return versions[winner];
  });
  return { text: toYaml(tree), conflicts };
}
