import { ITEM } from "./outline";
import { child, type Schema, type Schemas } from "./schema";
import { type Fields, fieldOf, isFields, isSame, type Tree, treeOf } from "./tree";
import { fingerprint, toYaml } from "./yaml";

export type Side = "mine" | "theirs";

/** A value in the text from which both sides began, and in those of both. It is undefined where it is missing. */
type Versions<T = Tree | undefined> = Record<"base" | Side, T>;

/** The schema of a value, with those to which it may refer. */
export interface Layout {
  schemas: Schemas;
  schema: Schema;
}

/** With this, the items of all lists count as a whole. */
export const NO_LAYOUT: Layout = { schemas: {}, schema: {} };

/** Where the merge is in the object. */
interface Spot extends Layout {
  path: string;
  /** chooses the value of a field that both sides have changed in different ways */
  decide: (path: string, versions: Versions) => Tree | undefined;
}

const below = (spot: Spot, step: string, path: string): Spot => ({
  ...spot,
  path,
  schema: child(spot.schemas, spot.schema, step),
});

const mapped = <A, B>({ base, mine, theirs }: Versions<A>, convert: (one: A) => B): Versions<B> => ({
  base: convert(base),
  mine: convert(mine),
  theirs: convert(theirs),
});

/** The server counts these, so a text that lacks them has not changed them. */
const COUNTERS = ["metadata.resourceVersion", "metadata.generation"];

type Items = Map<string, Tree>;

/** What tells an item from the others of its list: the values of its keys or, without keys, all its values. */
function identityOf(item: Fields, keys: string[], { properties }: Schema): string | null {
  if (keys.length === 0) return fingerprint(item);
  const values = keys.map((key) => fieldOf(item, key) ?? properties?.[key]?.default ?? "");
  if (values.every((value) => value === "")) return null;
  return values.map((value) => (typeof value === "string" ? value : fingerprint(value))).join(",");
}

/** The items of a list by their identities; null unless each is a map with an identity of its own. */
function identified(list: Tree | undefined = [], keys: string[], itemSchema: Schema): Items | null {
  if (!Array.isArray(list)) return null;
  const items: Items = new Map();
  for (const item of list) {
    const identity = isFields(item) ? identityOf(item, keys, itemSchema) : null;
    if (identity === null || items.has(identity)) return null;
    items.set(identity, item);
  }
  return items;
}

/** The schemas tell ports apart by number and protocol. But their names must differ too, and outlast a change of the number. */
function keysOf({ schema }: Spot, lists: Versions): string[] {
  const keys = schema["x-kubernetes-list-map-keys"] ?? [];
  const areNamedPorts = keys.includes("protocol") && Object.values(lists).every((list) => identified(list, ["name"], {}));
  return areNamedPorts ? ["name"] : keys;
}

/** Whether both sides may have changed one item in ways that have also changed its identity. */
function haveReplacedSameItem({ base, mine, theirs }: Versions<Items>, hasKeys: boolean): boolean {
  const hasOwn = (items: Items, a: Items, b: Items) => [...items.keys()].some((name) => !a.has(name) && !b.has(name));
  if (!hasOwn(base, mine, theirs)) return false;
  return !hasKeys || (hasOwn(mine, base, theirs) && hasOwn(theirs, base, mine));
}

/** The names of `leading` in its order. Each name that only `other` has follows the one that it follows there. */
function interleaved(leading: string[], other: string[]): string[] {
  const first: string[] = [];
  const runs = new Map(leading.map((name) => [name, [name]]));
  let run = first;
  for (const name of other) {
    const own = runs.get(name);
    if (own) run = own;
    else run.push(name);
  }
  return [first, ...runs.values()].flat();
}

function hasSameOrder(a: string[], b: string[]): boolean {
  const [inA, inB] = [new Set(a), new Set(b)];
  const commonOfA = a.filter((name) => inB.has(name));
  const commonOfB = b.filter((name) => inA.has(name));
  return isSame(commonOfA, commonOfB);
}

/** The order of a merged list, which matters for init containers and variables; null if the sides have chosen different ones. */
function mergedOrder({ base, mine, theirs }: Versions<string[]>): string[] | null {
  if (hasSameOrder(base, theirs) || hasSameOrder(mine, theirs)) return interleaved(mine, theirs);
  return hasSameOrder(base, mine) ? interleaved(theirs, mine) : null;
}

function mergedList(spot: Spot, lists: Versions): Tree | undefined {
  const { path, decide } = spot;
  const keys = keysOf(spot, lists);
  const { base, mine, theirs } = mapped(lists, (list) => identified(list, keys, below(spot, ITEM, path).schema));
  if (base === null || mine === null || theirs === null) return decide(path, lists);
  const items = { base, mine, theirs };
  const names = mergedOrder(mapped(items, (list) => [...list.keys()]));
  if (names === null || haveReplacedSameItem(items, keys.length > 0)) return decide(path, lists);
  const all = names.map((name) => {
    const item = mapped(items, (list) => list.get(name));
    return merged(below(spot, ITEM, `${path}[${name}]`), item);
  });
  return all.filter((item) => item !== undefined);
}

function mergedFields(spot: Spot, maps: Versions, keys: string[]): Fields {
  const entries = keys.map((key) => {
    const field = mapped(maps, (map) => fieldOf(map, key));
    return [key, merged(below(spot, key, spot.path === "" ? key : `${spot.path}.${key}`), field)];
  });
  return Object.fromEntries(entries);
}

function merged(spot: Spot, versions: Versions): Tree | undefined {
  const { path, schema, decide } = spot;
  const { base, mine, theirs } = versions;
  const isStatusLeftOut = path === "status" && mine === undefined;
  if (COUNTERS.includes(path) || isStatusLeftOut || isSame(base, mine)) return theirs;
  if (isSame(base, theirs) || isSame(mine, theirs)) return mine;
  // Two new ports or probes would become one that nobody wrote. The entries of a map such as the labels are independent.
  const canMix = isFields(base) || schema.additionalProperties !== undefined;
  if (isFields(mine) && isFields(theirs) && canMix) return mergedFields(spot, versions, Object.keys({ ...mine, ...theirs }));
  if (Array.isArray(mine) && Array.isArray(theirs)) return mergedList(spot, versions);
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
export function merge(layout: Layout, base: string, mine: string, theirs: string, winner: Side = "mine"): Merge {
  const conflicts: string[] = [];
  const decide = (path: string, versions: Versions) => {
    conflicts.push(path);
    return versions[winner];
  };
  const tree = merged({ ...layout, path: "", decide }, mapped({ base, mine, theirs }, treeOf));
  return { text: toYaml(tree), conflicts };
}
