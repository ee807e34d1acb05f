import { useState } from "preact/hooks";

/** A text that is not saved. */
export interface Draft {
  /** the text from which it began */
  base: string;
  text: string;
  /** a save that may have arrived, although no answer has said so */
  sent?: Sent | undefined;
}

export interface Sent {
  text: string;
  /** the object before the save, and as the server's dry run has predicted it */
  before: string;
  after: string;
}

/** Only in memory, since a draft may be that of a Secret. */
const drafts = new Map<string, Draft>();

const warn = (event: Event) => event.preventDefault();

/** A draft that outlasts its view. The browser asks before it leaves a page that has one. */
export function useDraft(key: string): [Draft | undefined, (draft: Draft | null) => void] {
  const [, setChanges] = useState(0);
  const keep = (draft: Draft | null) => {
    if (draft === null || draft.text === draft.base) drafts.delete(key);
    else drafts.set(key, draft);
    if (drafts.size > 0) window.addEventListener("beforeunload", warn);
    else window.removeEventListener("beforeunload", warn);
    setChanges((changes) => changes + 1);
  };
  return [drafts.get(key), keep];
}

export const hasDraft = (key: string) => drafts.has(key);
