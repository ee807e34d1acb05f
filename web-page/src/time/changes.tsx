import { useCluster } from "../shell/context";
import { go, useRoute } from "../shell/route";
import { Empty, Problem } from "../ui";
import { ChangeRow } from "./change-row";
import { keyOf } from "./journal";
import { PlaceLink, Waiting, When } from "./parts";
import { timeText } from "./scale";
import { type Burst, bursts } from "./story";
import { UndoButton } from "./undo";
import { undoOfBurst, undoOfChange } from "./undo-call";
import { useChanges } from "./use-changes";

const PAGE = 100;

/** What people and their tools have changed. */
export default function Changes() {
  const { namespace, moment } = useCluster();
  const search = useRoute().query.q ?? "";
  const changes = useChanges({ people: "true", namespace }, PAGE, moment);
  if (changes.value === null) return <Waiting answer={changes} />;
  const matches = (burst: Burst) =>
    burst.some((change) => `${change.user} ${keyOf(change)}`.toLowerCase().includes(search.toLowerCase()));
  const shown = bursts(changes.value).filter(matches);
  return (
    <div class="time-view">
      <div class="toolbar">
        <input
          type="search"
          aria-label="Filter by user or object"
          placeholder="User or object"
          value={search}
          onInput={(event) => go({ q: event.currentTarget.value }, true)}
        />
      </div>
      <Problem text={changes.problem} />
      {shown.length === 0 && <Empty>No such changes{changes.more ? " lately" : " in the history"}.</Empty>}
      {shown.map((burst) => (
        <BurstCard key={burst.at(-1)?.revision} burst={burst} />
      ))}
      {changes.more && (
        <button type="button" onClick={changes.more}>
          Earlier changes
        </button>
      )}
    </div>
  );
}

function BurstCard({ burst }: { burst: Burst }) {
  const [{ user, at }] = burst;
  return (
    <div class="time-panel">
      <div class="time-row">
        <h2>{user}</h2>
        <When at={at} />
        {burst.length > 1 && (
          <span class="time-actions">
            <UndoButton
              options={undoOfBurst(burst)}
              label={`Undo all ${burst.length}`}
              about={`changes of ${user} at ${timeText(at)}`}
            />
          </span>
        )}
      </div>
      <ul class="time-list">
        {burst.map((change) => (
          <ChangeRow
            key={change.revision}
            change={change}
            actions={<UndoButton options={undoOfChange(change)} about={`revision ${change.revision}`} />}
          >
            <PlaceLink place={change} tab="history" />
          </ChangeRow>
        ))}
      </ul>
    </div>
  );
}
