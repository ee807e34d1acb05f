import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { useAttempt } from "../actions/attempt";
import { type Api, isUncertain, longer, pause, Refusal, reason, SHORTEST_PAUSE, warnings } from "../api/api";
import { kindKey, pathOf } from "../api/discovery";
import { type ObjectProps, title } from "../api/objects";
import { withoutContent } from "../api/secrets";
import { useCluster } from "../shell/context";
import { Action, Problem } from "../ui";
import { Conflict } from "./conflict";
import { type Draft, hasDraft, useDraft } from "./drafts";
import { NO_LAYOUT } from "./merge";
import { type Accepted, afterArrival, changesStatus, replace, yamlOf } from "./replace";
import { type Review, ReviewDialog, reviewOf } from "./review";
import { schemaOf, schemaReader } from "./schema";
import { withoutOwners } from "./yaml";
import { YamlField } from "./yaml-field";

/** The text of an object, read again for each of its versions. The object of the page has lost digits of large numbers. */
function useStored(api: Api, path: string, version: string) {
  const [stored, setStored] = useState({ text: "", problem: "" });
  useEffect(() => {
    const end = new AbortController();
    const read = async () => {
      for (let wait = SHORTEST_PAUSE; !end.signal.aborted; wait = longer(wait)) {
        try {
          return setStored({ text: await yamlOf(await api.get(path, end.signal)), problem: "" });
        } catch (failure) {
          if (end.signal.aborted) return;
          setStored(({ text }) => ({ text, problem: reason(failure) }));
          if (failure instanceof Refusal && failure.code < 500) return;
          await pause(wait, end.signal);
        }
      }
    };
    void read();
    return () => end.abort();
  }, [api, path, version]);
  return { ...stored, show: (text: string) => setStored({ text, problem: "" }) };
}

const STATUS_IS_REPORTED =
  "The cluster reports the status, and would ignore your change of it. Take that change back, or remove the whole status.";
const NO_EFFECT = "There is nothing to save: with this text, the server would keep the object as it is.";
const SAVE_AGAIN = "The page will tell you if it has arrived, and it is safe to save again.";

const stateOf = ({ sent }: Draft) => (sent ? "These changes may have been saved." : "These changes are not saved yet.");

/** An object as YAML that can be changed. What is typed stays until it is saved or discarded. */
export default function Editor(props: ObjectProps) {
  const path = pathOf(props.kind, props.object.metadata.namespace, props.object.metadata.name);
  return kindKey(props.kind) === "secrets" ? <SecretEditor key={path} {...props} /> : <ObjectEditor key={path} {...props} />;
}

/** Shows the content of a Secret only when the user asks, since others may see the screen. */
function SecretEditor(props: ObjectProps) {
  const [isShown, setShown] = useState(false);
  const { namespace, name } = props.object.metadata;
  const label = `YAML of Secret ${title(props.object)}`;
  return (
    <div class="editor">
      <div class="toolbar">
        <button type="button" onClick={() => setShown(!isShown)}>
          {isShown ? "Hide the values" : "Show the values"}
        </button>
        {!isShown && <span class="muted">The text cannot be changed while its values are hidden.</span>}
        {!isShown && hasDraft(pathOf(props.kind, namespace, name)) && (
          <span role="status" class="editor-warning">
            You have changes that are not saved yet. Show the values to see them.
          </span>
        )}
      </div>
      {isShown ? (
        <ObjectEditor {...props} />
      ) : (
        <YamlField label={label} text={withoutOwners(withoutContent(props.object))} readOnly onInput={() => {}} />
      )}
    </div>
  );
}

function ObjectEditor({ kind, object }: ObjectProps) {
  const { api, now, moment, can } = useCluster();
  const { namespace, name, resourceVersion } = object.metadata;
  const path = pathOf(kind, namespace, name);
  const stored = useStored(api, path, resourceVersion);
  const [kept, keep] = useDraft(path);
  const { busy, said, problem, attempt, forget } = useAttempt();
  const [review, setReview] = useState<Review | null>(null);
  /** the object as it is now, after somebody else has changed it */
  const [theirs, setTheirs] = useState("");
  const schemasOf = useMemo(() => schemaReader(now), [now]);
  const [layout, setLayout] = useState(NO_LAYOUT);
  const first = useRef<HTMLButtonElement>(null);
  const mayChange = moment === null && kind.verbs.includes("update") && can("update", kind, namespace);
  const draft = moment === null ? kept : undefined;
  const { base, text } = draft ?? { base: stored.text, text: stored.text };

  const put = async (onlyCheck: boolean, accepted: (result: Accepted) => Promise<string>) => {
    setTheirs("");
    if (kind.subresources?.includes("status") && changesStatus({ base, text })) throw new Refusal(400, STATUS_IS_REPORTED);
    // It is read now, since the connection may be gone when a merge needs it.
    const schemas = await schemasOf(kind);
    setLayout({ schemas, schema: schemaOf(schemas, kind) });
    const result = await replace(now, path, { base, text }, onlyCheck).finally(() => setReview(null));
    if ("response" in result) return accepted(result);
    setTheirs(result.theirs);
    return "";
  };
  const check = () =>
    put(true, async (result) => {
      const found = await reviewOf(result);
      return [found.before === found.after ? NO_EFFECT : "The server accepts this.", ...found.warnings].join(" ");
    });
  const ask = () =>
    put(true, async (result) => {
      const found = await reviewOf(result);
      if (found.before === found.after) return [NO_EFFECT, ...found.warnings].join(" ");
      setReview(found);
      return "";
    });
  const save = async ({ before, after }: Review) => {
    // A browser repeats a request whose connection breaks, so even a conflict may be with this save.
    keep({ base, text, sent: { text, before, after } });
    try {
      return await put(false, async ({ response }) => {
        stored.show(await yamlOf(response));
        keep(null);
        return ["Saved.", ...warnings(response)].join(" ");
      });
    } catch (failure) {
      if (isUncertain(failure)) throw new Refusal(504, `The save has no clear result: ${reason(failure)}. ${SAVE_AGAIN}`);
      keep({ base, text });
      throw failure;
    }
  };
  const rebase = (newBase: string, newText: string) => {
    stored.show(newBase);
    keep({ base: newBase, text: newText });
    setTheirs("");
  };
  const present = theirs || stored.text;
  useLayoutEffect(() => {
    const rest = draft && !busy && present !== "" ? afterArrival(layout, draft, present) : null;
    if (rest === null) return;
    rebase(present, rest);
    void attempt(async () => (rest === present ? "Saved." : "Saved, but not what you have typed since."));
  }, [present, busy]);
  const discard = () => {
    keep(null);
    setTheirs("");
    forget();
  };
  const type = (typed: string) => {
    keep({ ...draft, base, text: typed });
    if (said !== "") forget();
  };
  const resolve = (resolved: string) => {
    rebase(theirs, resolved);
    first.current?.focus();
  };
  const canAct = draft !== undefined && !busy;
  return (
    <div class="editor">
      {mayChange ? (
        <div class="toolbar">
          <button type="button" class="primary" ref={first} aria-disabled={!canAct} onClick={() => canAct && attempt(ask)}>
            Review and save
          </button>
          <Action act={() => attempt(check)} can={canAct}>
            Check
          </Action>
          <Action act={discard} can={canAct}>
            Discard changes
          </Action>
          <span role="status">{said || (draft && theirs === "" && !busy ? stateOf(draft) : "")}</span>
          <span class="muted editor-keys">Ctrl+Space completes, Ctrl+F searches</span>
        </div>
      ) : (
        <p class="muted">Read-only: {moment === null ? "you may not change this object." : "the past cannot be changed."}</p>
      )}
      <Problem text={problem || stored.problem} />
      {draft && theirs !== "" && <Conflict draft={draft} layout={layout} theirs={theirs} resolve={resolve} />}
      <YamlField
        label={`YAML of ${kind.kind} ${title(object)}`}
        text={text}
        readOnly={!mayChange || busy || base === ""}
        onInput={type}
      />
      {draft && review && (
        <ReviewDialog
          name={`${kind.kind} ${title(object)}`}
          review={review}
          busy={busy}
          save={() => attempt(() => save(review))}
          close={() => setReview(null)}
        />
      )}
    </div>
  );
}
