import type { ObjectProps } from "../api/objects";
import { useCluster } from "../shell/context";
import { go, useRoute } from "../shell/route";
import { Empty, Problem } from "../ui";
import { ChangeRow } from "./change-row";
import { about, authorText, placeOfObject } from "./journal";
import { Waiting, When } from "./parts";
import { UndoButton } from "./undo";
import { undoOfChange } from "./undo-call";
import { useChanges } from "./use-changes";

const PAGE = 100;

/** The changes of one object. The query's `revision` names one whose diff is open. */
export default function History(props: ObjectProps) {
  const { moment } = useCluster();
  const { people, revision } = useRoute().query;
  const changes = useChanges({ ...about(placeOfObject(props)), people: people && "true" }, PAGE, moment);
  const open = Number(revision) || changes.value?.find(({ origin, patch }) => origin === "person" && patch)?.revision;
  return (
    <div class="time-view">
      <label class="time-choice">
        <input type="checkbox" checked={Boolean(people)} onChange={() => go({ people: people ? null : "1" }, true)} /> Only
        changes by people
      </label>
      {changes.value === null ? <Waiting answer={changes} /> : <Problem text={changes.problem} />}
      {changes.value?.length === 0 && <Empty>The history has no such change.</Empty>}
      {changes.value?.[0] && (
        <ol class="time-list time-panel">
          {changes.value.map((change) => (
            <ChangeRow
              key={change.revision}
              change={change}
              startsOpen={change.revision === open}
              actions={
                change.origin === "person" && <UndoButton options={undoOfChange(change)} about={`revision ${change.revision}`} />
              }
            >
              <When at={change.at} place={change} />
              <span class={`author ${change.origin}`}>{authorText(change)}</span>
            </ChangeRow>
          ))}
        </ol>
      )}
      {changes.more && (
        <button type="button" onClick={changes.more}>
          Earlier changes
        </button>
      )}
    </div>
  );
}
