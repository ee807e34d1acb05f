import type { Change } from "./journal";

const BOOKKEEPING = /^metadata\.(managedFields|generation|resourceVersion|annotations\.kubectl\.kubernetes\.io\/last-applied)/;
export const ONLY_BOOKKEEPING = "no field changed";
const MAX_FIELDS = 3;
const LONGEST_VALUE = 40;
const LONGEST_PATH = 200;
/** One command writes its objects within this time of each other. */
const BURST_GAP_MILLIS = 2000;

function fieldsOf(value: unknown, path: string): string[] {
  if (BOOKKEEPING.test(path)) return [];
  if (path.length > LONGEST_PATH) return [`${path.slice(0, LONGEST_PATH)}…`];
  if (value === null) return [`${path} removed`];
  if (Array.isArray(value)) {
    // A patch has whole lists, and does not say which element has changed.
    const images = path.startsWith("spec.")
      ? value.map((element) => element?.image).filter((image) => typeof image === "string")
      : [];
    return [images.length > 0 ? `${path} (${images.join(", ")})` : path];
  }
  if (typeof value !== "object") return [String(value).length > LONGEST_VALUE ? path : `${path} = ${value}`];
  return Object.entries(value).flatMap(([key, inner]) => fieldsOf(inner, path === "" ? key : `${path}.${key}`));
}

/** What a change did, in a line. Its fields are named only where its facts say nothing. */
export function summary({ facts, patch }: Pick<Change, "facts" | "patch">): string {
  const told = facts.filter((fact) => !fact.startsWith("updated"));
  if (told.length > 0) return told.join("; ");
  if (!patch) return "updated";
  const fields = fieldsOf(patch, "");
  const more = fields.length > MAX_FIELDS ? ` and ${fields.length - MAX_FIELDS} more` : "";
  return fields.slice(0, MAX_FIELDS).join(", ") + more || ONLY_BOOKKEEPING;
}

/** Whether a write has changed nothing but the managers of fields, as the second write of each undo does. */
export function changesOnlyManagers({ facts, patch }: Pick<Change, "facts" | "patch">): boolean {
  const { metadata, ...others } = patch ?? {};
  const keys = Object.keys(metadata ?? {}).filter((key) => key !== "resourceVersion");
  const isUpdate = facts.every((fact) => fact.startsWith("updated"));
  return Boolean(patch) && isUpdate && Object.keys(others).length === 0 && keys.every((key) => key === "managedFields");
}

/** Each change of a person alone, and those of controllers and nodes between them together. */
export function runs(changes: Change[]): Burst[] {
  const all: Burst[] = [];
  for (const change of changes) {
    const run = all.at(-1);
    if (run && run[0].origin !== "person" && change.origin !== "person") run.push(change);
    else all.push([change]);
  }
  return all;
}

/** Changes that one user made in one go, the newest first. */
export type Burst = [Change, ...Change[]];

/** @param changes the newest first */
export function bursts(changes: Change[]): Burst[] {
  const all: Burst[] = [];
  for (const change of changes) {
    const burst = all.at(-1);
    const later = burst?.at(-1);
    if (later?.user === change.user && Date.parse(later.at) - Date.parse(change.at) <= BURST_GAP_MILLIS) burst?.push(change);
    else all.push([change]);
  }
  return all;
}
