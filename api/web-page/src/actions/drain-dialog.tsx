import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { kindByKey, pathOf } from "../api/discovery";
import type { Tone } from "../api/health";
import { byName, type KubeObject, title } from "../api/objects";
import { Store, useStore } from "../api/store";
import { useList } from "../api/use-list";
import { useCluster } from "../shell/context";
import { Badge, Dialog, Problem } from "../ui";
import { Confirm } from "./confirm";
import type { DialogProps } from "./dialogs";
import { drain, type Ending, type Eviction, fateOf } from "./drain";

/** Shows what a drain would do, then cordons the node and evicts its pods. */
export function Drain({ kind, object, close }: DialogProps) {
  const { now, kinds } = useCluster();
  const node = object.metadata.name;
  const [accepted, setAccepted] = useState<string[]>([]);
  const isClosed = useRef(false);
  const list = useList(kindByKey(kinds, "pods"), { fieldSelector: `spec.nodeName=${node}` });
  const pods = useMemo(() => list.objects.toSorted(byName).map((pod) => ({ pod, ...fateOf(pod) })), [list.objects]);
  const lost = pods.filter(({ isLoss }) => isLoss).map(({ pod }) => pod.metadata.uid);
  const losses = lost.length;
  const acceptsLoss = lost.every((uid) => accepted.includes(uid));
  const rows = pods
    .toSorted((a, b) => Number(b.isLoss) - Number(a.isLoss) || Number(a.stays) - Number(b.stays))
    .map(({ pod, stays, isLoss, note }): Row => {
      return stays ? { pod, state: "Stays", tone: "done", note } : { pod, state: "Evict", tone: isLoss ? "bad" : "busy", note };
    });
  const begin = async () => {
    await now.patch(pathOf(kind, "", node), { spec: { unschedulable: true } });
    // The user may have cancelled while the cordon was on its way.
    if (!isClosed.current) running.set({ node, accepted });
  };
  // The dialog of the progress tells how the drain ends, so this one never reports a success.
  const end = () => {
    isClosed.current = true;
    close(false);
  };
  return (
    <Confirm
      title={`Drain Node ${node}?`}
      verb="Drain"
      isDangerous
      isReady={list.loaded && !list.forbidden && list.problem === "" && acceptsLoss}
      act={begin}
      close={end}
    >
      <p>The node is cordoned, and its pods are evicted as fast as their disruption budgets allow.</p>
      <Problem text={list.forbidden ? "You may not list the pods of this node." : list.problem} />
      <Pods rows={rows} />
      {losses > 0 && (
        <label>
          <input
            type="checkbox"
            checked={acceptsLoss}
            onChange={(event) => setAccepted(event.currentTarget.checked ? lost : [])}
          />{" "}
          Also evict {losses === 1 ? "the pod that is lost or loses data" : `the ${losses} pods that are lost or lose data`}
        </label>
      )}
    </Confirm>
  );
}

const TONES: Record<Eviction["state"], Tone> = {
  Waiting: "done",
  Blocked: "busy",
  Refused: "bad",
  Stopping: "busy",
  Gone: "good",
};

interface Run {
  node: string;
  /** the uids of the pods whose loss the user has accepted */
  accepted: string[];
}

const running = new Store<Run | null>(null);

/** The dialog of a drain that has begun. It lives outside of the views, so that the browser's Back button does not end the drain. */
export function OpenDrain() {
  const run = useStore(running);
  // Whoever logs in next must not continue it.
  useEffect(() => () => running.set(null), []);
  return run && <Progress key={run} {...run} close={() => running.set(null)} />;
}

function wordsFor(node: string, ending: Ending | null): { heading: string; text: string } {
  const unfinished = `Node ${node} is not drained`;
  switch (ending?.type) {
    case undefined:
    case "stopped":
      return { heading: `Draining Node ${node}`, text: "The drain goes on while this window is open. The node stays cordoned." };
    case "drained":
      return { heading: `Node ${node} is drained`, text: "The node stays cordoned." };
    case "uncordoned":
      return { heading: unfinished, text: "Somebody has uncordoned the node, so the drain has stopped. The node gets new pods." };
    case "refilled":
      return {
        heading: unfinished,
        text: `These came during the drain, and are still there: ${ending.pods.map(title).join(", ")}.`,
      };
  }
}

function Progress({ node, accepted, close }: Run & { close: () => void }) {
  const { now } = useCluster();
  const [{ evictions, problem }, setState] = useState({ evictions: [] as Eviction[], problem: "" });
  const [ending, setEnding] = useState<Ending | null>(null);
  useEffect(() => {
    const end = new AbortController();
    // The browser asks before it leaves or reloads the page, which would end the drain.
    window.addEventListener("beforeunload", (event) => event.preventDefault(), { signal: end.signal });
    void drain(now, node, accepted, end.signal, (evictions, problem) => setState({ evictions, problem }))
      .then(setEnding)
      .finally(() => end.abort());
    return () => end.abort();
  }, [now, node, accepted]);
  const { heading, text } = wordsFor(node, ending);
  const isDone = ending?.type === "drained";
  const gone = evictions.filter(({ state }) => state === "Gone").length;
  const rows = evictions
    .toSorted((a, b) => Number(a.state === "Gone") - Number(b.state === "Gone"))
    .map(({ pod, state, why }) => ({ pod, state, tone: TONES[state], note: why }));
  return (
    <Dialog title={heading} onClose={close}>
      <div class="confirm">
        <p role="status">
          {gone} of {evictions.length} pods are gone. {text}
        </p>
        <progress aria-label="Pods that are gone" max={evictions.length || 1} value={isDone ? evictions.length || 1 : gone} />
        <Problem text={problem} />
        <Pods rows={rows} />
        <div class="confirm-buttons">
          <button type="button" onClick={close}>
            {ending ? "Done" : "Stop draining"}
          </button>
        </div>
      </div>
    </Dialog>
  );
}

interface Row {
  pod: KubeObject;
  state: string;
  tone: Tone;
  note: string;
}

function Pods({ rows }: { rows: Row[] }) {
  if (rows.length === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it
    <ul class="drain-pods" aria-label="Pods of the node" tabIndex={0}>
      {rows.map(({ pod, state, tone, note }) => (
        <li key={pod.metadata.uid}>
          <Badge tone={tone}>{state}</Badge> <span>{title(pod)}</span> <span class="muted">{note}</span>
        </li>
      ))}
    </ul>
  );
}
