import { useEffect, useRef, useState } from "preact/hooks";
import { reason } from "../api/api";
import { type Kind, kindByKey } from "../api/discovery";
import type { Tone } from "../api/health";
import { Store, useStore } from "../api/store";
import { useCluster } from "../shell/context";
import { go, useRoute } from "../shell/route";
import { Badge, Dialog, Empty, Missing, Problem } from "../ui";
import { keyOf, nameOf, type Place } from "./journal";
import { Fields } from "./parts";
import { skipsData, type UndoAnswer, type UndoOptions, type UndoStep, undoCommand } from "./undo-call";

const ACTIONS: Record<UndoStep["action"], [Tone, string]> = {
  create: ["good", "Create"],
  update: ["busy", "Update"],
  replace: ["bad", "Delete and create"],
  delete: ["bad", "Delete"],
  revert: ["bad", "Replace data"],
};
const NOTES: Record<UndoAnswer["notes"][number]["type"], [Tone, string]> = {
  conflict: ["bad", "Conflict"],
  lost: ["bad", "Cannot come back"],
  left: ["done", "Left as it is"],
};

const opened = new Store<UndoOptions | null>(null);

interface Outcome {
  options: UndoOptions;
  answer: UndoAnswer | null;
  problem: string;
}

/** Undos that went wrong after the user had closed their dialogs. */
const unseen = new Store<Outcome[]>([]);

const isComplete = (answer: UndoAnswer | null) =>
  Boolean(answer?.written && answer.steps.every(({ result }) => result === "done"));

/** A button that opens the plan of an undo. @param about completes its name for screen readers */
export function UndoButton({ options, label = "Undo", about = "" }: { options: UndoOptions; label?: string; about?: string }) {
  const { kinds, can, canRead } = useCluster();
  if (!canRead("/troupe/at") || !canRead("/troupe/versions")) return null;
  const kind = kindByKey(kinds, options.object?.split("/")[0] ?? "");
  const mayWrite = (each: Kind) => ["patch", "update", "create", "delete"].some((verb) => can(verb, each, options.namespace));
  // Without a kind, the right to create says nothing: everybody may create reviews.
  if (kind ? !mayWrite(kind) : !kinds.some((each) => can("patch", each, options.namespace))) return null;
  return (
    <button type="button" onClick={() => opened.set(options)}>
      {label}…<span class="visually-hidden"> {about}</span>
    </button>
  );
}

/** The dialog of all those buttons. It lives outside of the views, since an undo may remove the object whose page has opened it. */
export function OpenUndo() {
  const options = useStore(opened);
  const [outcome, ...others] = useStore(unseen);
  if (options) return <UndoDialog key={options} first={options} onClose={() => opened.set(null)} />;
  return outcome ? (
    <UndoDialog key={outcome} first={outcome.options} outcome={outcome} onClose={() => unseen.set(others)} />
  ) : null;
}

/** Shows the plan that the server makes, and has it written when the user confirms. */
function UndoDialog({ first, outcome, onClose }: { first: UndoOptions; outcome?: Outcome; onClose: () => void }) {
  const { now } = useCluster();
  const isInPast = Boolean(useRoute().query.at);
  const [options, setOptions] = useState(first);
  const [answer, setAnswer] = useState(outcome?.answer ?? null);
  const [problem, setProblem] = useState(outcome?.problem ?? "");
  const [isBusy, setBusy] = useState(!outcome);
  const isClosed = useRef(false);
  const call = async (sent: UndoOptions, confirmed?: string) => {
    setBusy(true);
    setProblem("");
    const result: Outcome = { options: sent, answer, problem: "" };
    try {
      const next: UndoAnswer = await (await now.post("/troupe/undo", { ...sent, confirmed })).json();
      result.answer = next;
      if (next.interrupted) result.problem = `The undo was interrupted: ${next.interrupted}`;
      else if (confirmed && !next.written)
        result.problem = "Nothing was changed, because the plan is no longer the same. This is the new one.";
    } catch (failure) {
      result.problem = confirmed ? `The undo may be unfinished: ${reason(failure)}` : reason(failure);
    }
    if (confirmed && isClosed.current && (result.problem !== "" || !isComplete(result.answer)))
      unseen.set([...unseen.value, result]);
    setAnswer(result.answer);
    setProblem(result.problem);
    setBusy(false);
  };
  useEffect(() => {
    if (!outcome) void call(options);
    return () => {
      isClosed.current = true;
    };
  }, []);
  const confirm = (plan: string | undefined) => {
    // The past would go on showing what the undo changes or deletes.
    if (isInPast) go({ at: null, compare: null });
    void call(options, plan);
  };
  const setDeleteData = (isOn: boolean) => {
    const next = { ...options, deleteData: isOn };
    setOptions(next);
    setAnswer(null);
    void call(next);
  };
  const offersDeleteData = !answer?.written && (options.deleteData || (answer !== null && skipsData(answer)));
  const steps = answer?.steps ?? [];
  const done = steps.filter(({ result }) => result === "done").length;
  const isRisky = steps.some(({ action, warnings }) => ACTIONS[action][0] === "bad" || warnings.length > 0);
  return (
    <Dialog title="Undo" onClose={onClose}>
      <div class="undo">
        {isInPast && !answer?.written && (
          <p class="undo-warning">
            <strong>This changes the cluster as it is now</strong>, and not the past that you are looking at. When you confirm,
            the page returns to the present.
          </p>
        )}
        <Missing notes={answer?.missing} />
        {answer?.snapshots?.map((line) => (
          <p key={line}>{line}</p>
        ))}
        {answer ? <Plan answer={answer} /> : isBusy && <Empty>Making the plan…</Empty>}
        {offersDeleteData && (
          <label>
            <input
              type="checkbox"
              checked={options.deleteData ?? false}
              disabled={isBusy}
              onChange={(event) => setDeleteData(event.currentTarget.checked)}
            />{" "}
            Also take the steps that can destroy data
          </label>
        )}
        <Problem text={problem} />
        <p role="status">{answer?.written ? `Undone: ${done} of ${steps.length}.` : answer && isBusy ? "Undoing…" : ""}</p>
        {answer && isComplete(answer) ? (
          answer.reverse !== "" && <Command title="To undo this" command={answer.reverse} />
        ) : (
          <Command title={answer?.written ? "To finish it" : "In a terminal"} command={answer?.repeat ?? undoCommand(options)} />
        )}
        <div class="undo-buttons">
          <button type="button" onClick={onClose}>
            {answer?.written ? "Done" : answer && isBusy ? "Leave it running" : "Cancel"}
          </button>
          {answer && !answer.written && steps.length > 0 && (
            <button
              type="button"
              class={isRisky ? "danger" : "primary"}
              aria-disabled={isBusy}
              onClick={() => isBusy || confirm(answer.plan)}
            >
              Undo {steps.length === 1 ? "1 object" : `${steps.length} objects`}
              {isInPast && " in the present"}
            </button>
          )}
        </div>
      </div>
    </Dialog>
  );
}

function Command({ title, command }: { title: string; command: string }) {
  return (
    <p class="undo-command">
      <span class="muted">{title}:</span> <code>{command}</code>
    </p>
  );
}

const fullName = (place: Place) => nameOf(place) + (place.namespace && ` in ${place.namespace}`);

function Plan({ answer: { steps, notes } }: { answer: UndoAnswer }) {
  if (steps.length + notes.length === 0) return <p>There is nothing to undo.</p>;
  return (
    <ul class="time-list">
      {notes.map((note) => (
        <li key={keyOf(note) + note.message}>
          <div class="time-row">
            <Badge tone={NOTES[note.type][0]}>{NOTES[note.type][1]}</Badge> <b>{fullName(note)}</b>
          </div>
          <p>{note.message}</p>
        </li>
      ))}
      {steps.map((step) => (
        <li key={keyOf(step)}>
          <div class="time-row">
            <Badge tone={ACTIONS[step.action][0]}>{ACTIONS[step.action][1]}</Badge> <b>{fullName(step)}</b>
            {step.users.length > 0 && <span class="muted">undoes {step.users.join(", ")}</span>}
            {step.result !== "planned" && <Badge tone={step.result === "done" ? "good" : "bad"}>{step.result}</Badge>}
          </div>
          <Fields fields={step.fields} />
          {step.warnings.map((warning) => (
            <p key={warning} class="undo-warning">
              {warning}
            </p>
          ))}
          {step.message && <p>{step.message}</p>}
        </li>
      ))}
    </ul>
  );
}
