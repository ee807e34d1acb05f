import { useMemo } from "preact/hooks";
import { reason } from "../api/api";
import Diff from "../time/diff";
import { Problem } from "../ui";
import type { Draft } from "./drafts";
import { type Layout, merge } from "./merge";
import { withVersionOf } from "./versions";

interface Props {
  draft: Draft;
  layout: Layout;
  /** the object as it is now */
  theirs: string;
  /** receives the text with which to go on */
  resolve: (text: string) => void;
}

const MAX_NAMED = 20;

function listed(fields: string[]): string {
  const rest = fields.length - MAX_NAMED;
  return fields.slice(0, MAX_NAMED).join(", ") + (rest > 0 ? ` and ${rest} more` : "");
}

/** What has changed while the user typed, and the ways to go on. None of them saves, and each keeps the unrelated changes of both. */
export function Conflict({ draft: { base, text }, layout, theirs, resolve }: Props) {
  const { merged, conflicts, problem } = useMemo(() => {
    try {
      const { text: merged, conflicts } = merge(layout, base, text, theirs);
      return { merged, conflicts, problem: "" };
    } catch (failure) {
      return { merged: text, conflicts: null, problem: `Your text cannot be merged: ${reason(failure)}` };
    }
  }, [layout, base, text, theirs]);
  return (
    <div class="editor-conflict">
      <p role="alert">
        <strong>Not saved: the object has changed since you began.</strong> Your text is kept.
        {conflicts?.[0] !== undefined && ` Both of you have changed ${listed(conflicts)}.`}
      </p>
      <Diff before={withVersionOf(base, theirs)} after={theirs} />
      <Problem text={problem} />
      {conflicts?.length === 0 && (
        <div class="toolbar">
          <button type="button" class="primary" onClick={() => resolve(merged)}>
            Merge into my text
          </button>
        </div>
      )}
      {conflicts?.[0] !== undefined && (
        <div class="toolbar">
          <button type="button" onClick={() => resolve(merged)}>
            Keep mine there, and merge the rest
          </button>
          <button type="button" onClick={() => resolve(merge(layout, base, text, theirs, "theirs").text)}>
            Take theirs there, and merge the rest
          </button>
        </div>
      )}
    </div>
  );
}
