import { type Api, Refusal } from "../api/api";
import type { Draft } from "./drafts";
import { type Layout, merge, NO_LAYOUT } from "./merge";
import { refuseRoundedNumbers } from "./numbers";
import { documents } from "./outline";
import { fieldOf, isFields, isSame, treeOf } from "./tree";
import { differsOnlyInStatus, versioned } from "./versions";
import { parseExactly, withoutOwners } from "./yaml";

export const yamlOf = async (response: Response) => withoutOwners(parseExactly(await response.text()));

/** A status may change again between reading and writing. */
const MAX_ATTEMPTS = 3;

/** An answer of the server, and the text of the version that it is about. */
export interface Accepted {
  response: Response;
  replaced: string;
}

/** The draft on top of a version in which only the status is new; null if the user has to decide. */
function withNewStatus({ base, text }: Draft, theirs: string): string | null {
  if (!differsOnlyInStatus(base, theirs)) return null;
  const merged = merge(NO_LAYOUT, base, text, theirs);
  return merged.conflicts.length === 0 ? merged.text : null;
}

/** @throws Refusal if the text is not one object that can be given the version of its base */
function bodyOf({ base, text }: Draft): string {
  const count = documents(text).length;
  if (count === 0) throw new Refusal(400, "The text is empty. Discard changes brings it back, and Delete removes the object.");
  if (count > 1)
    throw new Refusal(400, "This tab edits one object, but a line with --- begins another. Use Create for new objects.");
  const body = versioned(text, base);
  if (body !== null) return body;
  if (!isFields(fieldOf(treeOf(text), "metadata"))) throw new Refusal(400, "The text has no metadata, so it is no whole object.");
  throw new Refusal(400, "metadata.resourceVersion is missing. Without it, changes of others could be overwritten.");
}

/**
 * Replaces an object with a draft, or only asks whether the server would do so. A status that has changed meanwhile is no
 * conflict: that of a workload in trouble changes faster than anybody types.
 *
 * @returns the answer, or the object as it is now if somebody else has changed it
 */
export async function replace(api: Api, path: string, draft: Draft, onlyCheck: boolean): Promise<Accepted | { theirs: string }> {
  let text = bodyOf(draft);
  refuseRoundedNumbers(draft);
  let replaced = draft.base;
  for (let attempt = 1; ; attempt++) {
    try {
      return { response: await api.put(path, text, onlyCheck), replaced };
    } catch (failure) {
      if (!(failure instanceof Refusal && failure.code === 409)) throw failure;
      const theirs = await yamlOf(await api.get(path));
      if (theirs === draft.base) throw failure;
      const merged = withNewStatus(draft, theirs);
      if (merged === null || attempt === MAX_ATTEMPTS) return { theirs };
      text = merged;
      replaced = theirs;
    }
  }
}

/** Whether the user has changed the status. To leave it out is no change. False for a text whose errors the server will name. */
export function changesStatus({ base, text }: Draft): boolean {
  try {
    const status = fieldOf(treeOf(text), "status");
    return status !== undefined && !isSame(status, {}) && !isSame(status, fieldOf(treeOf(base), "status"));
  } catch (failure) {
    if (failure instanceof Refusal) return false;
    throw failure;
  }
}

/**
 * Finds out whether a save without an answer has arrived.
 *
 * @param present the object as it is now
 * @returns that text with what the user has typed since the save; null if it lacks the save, or if the user has to decide
 */
export function afterArrival(layout: Layout, { text, sent }: Draft, present: string): string | null {
  if (sent === undefined || present === sent.before) return null;
  try {
    if (!isSame(treeOf(merge(layout, sent.before, sent.after, present).text), treeOf(present))) return null;
    if (text === sent.text) return present;
    const rest = merge(layout, sent.text, text, present);
    return rest.conflicts.length === 0 ? rest.text : null;
  } catch (failure) {
    if (failure instanceof Refusal) return null;
    throw failure;
  }
}
