import type { ObjectProps } from "../api/objects";
import { latestTime } from "../api/recording";
import { useCluster } from "../shell/context";
import { href, objectHref } from "../shell/route";
import { Missing } from "../ui";
import { type ChaosSpan, timesText } from "./chaos";
import { failedGuard, verdictText } from "./guard";
import { GuardPanel } from "./guard-panel";
import { type Author, about, ask, keyOf, nameOf, type Place, placeOfObject } from "./journal";
import { lastWords, type RunLog } from "./last-words";
import { Waiting, When } from "./parts";
import { changeHref } from "./related-changes";
import { timeText } from "./scale";
import { UndoButton } from "./undo";
import { undoOfChange } from "./undo-call";
import { useAnswer } from "./use-answer";

/** A step without a row may name an object whose own causes tell more. */
interface Step extends Partial<Place> {
  text: string;
  chaos?: ChaosSpan;
  /** only of a step that is no cause */
  time?: string;
  /** if a node has reported it after it happened */
  reportedAt?: string;
}

type Row = Step & Place & Author;

/** A step without a row describes a state. */
interface Chain {
  question: string;
  headline: string;
  steps: (Row | Step)[];
  note?: string;
}

/** What a failing pod started with, and healthy ones did not. */
interface Difference extends Partial<Place> {
  text: string;
  time?: string;
  revision?: number;
  /** the command, if there is a change to undo */
  undo?: string;
}

interface Explanation {
  /** why the last run of a container has died, and what to change */
  diagnoses?: { container: string; text: string; running?: boolean }[];
  /** the most likely cause first */
  differences?: Difference[];
  guard?: { reason: string; message: string };
  managed?: string;
  answers: Chain[];
  predecessor?: { at: string };
  logs?: RunLog[];
  logsNote?: string;
}

const LATE_MILLIS = 3000;

/** The causes of what happened to an object, down to the change of a person or a fault of a chaos run. */
export default function Why(props: ObjectProps) {
  const guard = failedGuard(props.object);
  return (
    <div class="time-view">
      {guard && <GuardPanel {...props} guard={guard} />}
      <Answers {...props} />
    </div>
  );
}

function Answers(props: ObjectProps) {
  const { now, at } = useCluster();
  const place = placeOfObject(props);
  const answer = useAnswer(keyOf(place), at ?? props.object.metadata.resourceVersion, (signal) =>
    ask<Explanation>(now, "why", { ...about(place), at }, signal),
  );
  if (answer.value === null) return <Waiting answer={answer} />;
  const { answers, diagnoses = [], differences = [], guard: told, managed, predecessor, logs = [], logsNote } = answer.value.head;
  return (
    <>
      <Missing notes={answer.value.missing} />
      {diagnoses.map(({ container, text, running }, index) => (
        <div key={index} class="time-panel why-diagnosis">
          <h2>{running ? `Container ${container} has logged an OutOfMemoryError` : `Why container ${container} died`}</h2>
          <p>{text}</p>
        </div>
      ))}
      {!failedGuard(props.object) && told && (
        <p class="time-panel">
          Guarded rollout: {verdictText(told.reason).toLowerCase()}. {told.message}
        </p>
      )}
      {managed && <p class="time-panel">{managed}</p>}
      {differences.length > 0 && <Differences differences={differences} />}
      {answers.map((chain) => (
        <Causes key={chain.headline} chain={chain} differences={differences} />
      ))}
      {predecessor && (
        <p>
          <a href={href({ at: predecessor.at })}>An earlier {props.kind.kind} of this name</a> was deleted at{" "}
          {timeText(predecessor.at)}.
        </p>
      )}
      {logs.flatMap(lastWords).map(({ heading, text }, index) => (
        <div key={index} class="time-panel">
          <h2>{heading}</h2>
          <pre class="why-lines">{text}</pre>
        </div>
      ))}
      {logsNote && <p class="time-quiet">{logsNote}</p>}
    </>
  );
}

function Differences({ differences }: { differences: Difference[] }) {
  return (
    <div class="time-panel">
      <h2>What the failing pods started with</h2>
      <ol class="time-list">
        {differences.map(({ text, time, resource, namespace = "", name, revision, undo }, index) => {
          const change = resource && name && revision ? { resource, namespace, name, revision } : undefined;
          return (
            <li key={index} class="time-row">
              {time && <When at={time} place={change} />}
              <span class="why-text">{text}</span>
              {change && (
                <span class="time-actions">
                  <a href={changeHref(change)}>
                    Diff<span class="visually-hidden"> of {nameOf(change)}</span>
                  </a>
                  {undo && <UndoButton options={undoOfChange(change)} about={`the change of ${nameOf(change)}`} />}
                </span>
              )}
            </li>
          );
        })}
      </ol>
    </div>
  );
}

/** Leads to the moment at which the history has the step. */
function StepTime({ step, at, place }: { step: Step; at: string; place?: Place }) {
  return <When at={at} place={step.chaos ? step.chaos.subjects[0] : place} moment={step.reportedAt ?? at} />;
}

function StepText({ step }: { step: Step & { at?: string } }) {
  const { text, chaos, at = "", reportedAt = "" } = step;
  return (
    <>
      {text}
      {chaos && <span class="muted"> ({timesText(chaos, latestTime())})</span>}
      {Date.parse(reportedAt) - Date.parse(at) > LATE_MILLIS && <span class="muted"> (reported at {timeText(reportedAt)})</span>}
    </>
  );
}

function NextWhy({ step: { resource, namespace = "", name } }: { step: Step }) {
  if (!resource || !name) return null;
  return (
    <a href={objectHref(resource, namespace, name, "why")}>
      Why?<span class="visually-hidden"> {nameOf({ resource, namespace, name })}</span>
    </a>
  );
}

function Causes({ chain: { headline, steps, note }, differences }: { chain: Chain; differences: Difference[] }) {
  // What has made a pod start anew has only brought the difference to light. That stays true after the difference is undone.
  const isExplained = (row: Row) => differences.some(({ revision }) => revision || row.resource === "pods");
  const rows = steps.filter((step) => "at" in step);
  return (
    <div class="time-panel">
      <h2>{headline}</h2>
      {rows.length > 0 && (
        <ol class="why-chain">
          {rows.map((row, index) => (
            <li key={index} class={`time-row ${row.origin}`}>
              <StepTime step={row} at={row.at} place={row} />
              <span class="why-text">
                {index > 0 && <span class="muted">because </span>}
                <StepText step={row} />
              </span>
              <span class="time-actions">
                {!row.chaos && (
                  <a href={changeHref(row)}>
                    Diff<span class="visually-hidden"> of {nameOf(row)}</span>
                  </a>
                )}
                {row.origin === "person" && !isExplained(row) && <UndoButton options={undoOfChange(row)} about={row.text} />}
              </span>
            </li>
          ))}
        </ol>
      )}
      {steps.map(
        (step, index) =>
          !("at" in step) && (
            <p key={index}>
              {step.time && <StepTime step={step} at={step.time} />} <StepText step={step} /> <NextWhy step={step} />
            </p>
          ),
      )}
      {note && <p class="time-quiet">{note}</p>}
    </div>
  );
}
