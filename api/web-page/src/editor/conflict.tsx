import { useMemo } from "preact/hooks";
import { reason } from "../api/api";
import Diff from "../time/diff";
import { Problem } from "../ui";
import type { Draft } from "./drafts";
import { merge, type Side } from "./merge";
import { withVersionOf } from "./versions";

interface Props {
  draft: Draft;
  /** the object as it is now */
  theirs: string;
  /** receives the text with which to go on */
  resolve: (text: string) => void;
}

/** What has changed while the user typed, and the ways to go on. None of them saves, and each keeps the unrelated changes of both. */
export function Conflict({ draft: { base, text }, theirs, resolve }: Props) {
  const { conflicts, problem } = useMemo(() => {
    try {
      return { conflicts: merge(base, text, theirs).conflicts, problem: "" };
    } catch (failure) {
      return { conflicts: null, problem: `Your text cannot be merged: ${reason(failure)}` };
    }
  }, [base, text, theirs]);
  const choose = (winner: Side) => resolve(merge(base, text, theirs, winner).text);
  return (
    <div class="editor-conflict">
      <p role="alert">
        <strong>Not saved: the object has changed since you began.</strong> Your text is kept.
        {conflicts?.[0] !== undefined && ` Both of you have changed ${conflicts.join(", ")}.`}
      </p>
      <Diff before={withVersionOf(base, theirs)} after={theirs} />
      <Problem text={problem} />
      {conflicts?.length === 0 && (
        <div class="toolbar">
          <button type="button" class="primary" onClick={() => choose("mine")}>
            Merge into my text
          </button>
        </div>
      )}
      {conflicts?.[0] !== undefined && (
        <div class="toolbar">
          <button type="button" onClick={() => choose("mine")}>
            Keep mine there, and merge the rest
          </button>
          <button type="button" onClick={() => choose("theirs")}>
            Take theirs there, and merge the rest
          </button>
        </div>
      )}
    </div>
  );
}
