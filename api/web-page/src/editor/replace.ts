import { type Api, Refusal } from "../api/api";
import type { Draft } from "./drafts";
import { differsOnlyInStatus, merge, versioned } from "./merge";
import { parseExactly, withoutOwners } from "./yaml";

export const yamlOf = async (response: Response) => withoutOwners(parseExactly(await response.text()));

/** A status may change again between reading and writing. */
const MAX_ATTEMPTS = 3;

/**
 * Replaces an object with a draft, or only asks whether the server would do so. A status that has changed meanwhile is no
 * conflict: that of a workload in trouble changes faster than anybody types.
 *
 * @returns the answer, or the object as it is now if somebody else has changed it
 */
export async function replace(api: Api, path: string, draft: Draft, onlyCheck: boolean): Promise<Response | { theirs: string }> {
  let text = versioned(draft.text, draft.base);
  if (text === null)
    throw new Refusal(400, "metadata.resourceVersion is missing. Without it, changes of others could be overwritten.");
  for (let attempt = 1; ; attempt++) {
    try {
      return await api.put(path, text, onlyCheck);
    } catch (failure) {
      if (!(failure instanceof Refusal && failure.code === 409)) throw failure;
      const theirs = await yamlOf(await api.get(path));
      if (theirs === draft.base) throw failure;
      const merged = differsOnlyInStatus(draft.base, theirs) ? merge(draft.base, draft.text, theirs) : null;
      if (merged === null || attempt === MAX_ATTEMPTS) return { theirs };
      text = merged;
    }
  }
}
