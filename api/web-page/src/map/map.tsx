import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { kindByKey } from "../api/discovery";
import { condition, type KubeObject } from "../api/objects";
import { statusOf } from "../api/status";
import { useList } from "../api/use-list";
import { useCluster } from "../shell/context";
import { go, objectHref, useRoute } from "../shell/route";
import { timeText } from "../time/scale";
import { Badge, Card, Empty, Problem } from "../ui";
import { useClock } from "../ui/age";
import { NodePods } from "./node-pods";
import { byNode, type Dot, dotAt, doubted } from "./placement";
import { useMoves } from "./use-moves";
import "./map.css";

/** With more pods than this, each is a square. */
const MAX_NAMES = 150;
/** Drawing thousands at once would block the page for a moment. */
const PODS_PER_FRAME = 500;
const LEGEND = { good: "Ready", busy: "Not ready", bad: "Failing", done: "Completed" };
const byName = new Intl.Collator("en", { numeric: true }).compare;

/** The nodes with their pods. */
export default function NodeMap() {
  const { kinds, namespace, moment } = useCluster();
  const search = useRoute().query.q ?? "";
  const nodes = useList(kindByKey(kinds, "nodes"));
  const pods = useList(kindByKey(kinds, "pods"), { namespace });
  const silent = nodes.objects.filter((node) => condition(node, "Ready")?.status !== "True").map(({ metadata }) => metadata.name);
  const now = useClock(15_000);
  const dots = useMemo(
    () => pods.objects.map((pod) => doubted(dotAt(pod, now), silent)),
    [pods.objects, silent.join(), Math.floor(now / 15_000)],
  );
  const element = useRef<HTMLDivElement>(null);
  const moves = useMoves(element, pods.loaded ? dots : null, moment);
  const shown = useMemo(() => {
    const wanted = search.toLowerCase();
    return wanted === ""
      ? dots
      : dots.filter((dot) => `${dot.namespace}/${dot.name} ${dot.status}`.toLowerCase().includes(wanted));
  }, [dots, search]);
  const placed = useMemo(() => byNode(shown), [shown]);
  const known = new Map(nodes.objects.map((node) => [node.metadata.name, node]));
  // A user who may not list nodes still sees their names in pods. Pods without a node come last, so that no card jumps.
  const names = [...new Set([...known.keys(), ...placed.keys()])].sort(
    (a, b) => Number(a === "") - Number(b === "") || byName(a, b),
  );
  const drawn = useDrawnNodes(
    names.map((name) => placed.get(name)?.length ?? 0),
    pods.loaded,
  );
  const tones = Object.groupBy(shown, ({ tone }) => tone);
  return (
    <div class="map" ref={element}>
      <div class="toolbar">
        <input
          type="search"
          aria-label="Filter pods by name or status"
          placeholder="Pod or status"
          value={search}
          onInput={(event) => go({ q: event.currentTarget.value }, true)}
        />
        <ul class="map-legend" aria-label="Pods">
          {Object.entries(LEGEND).map(([tone, text]) => (
            <li key={tone}>
              <span class={`map-pod ${tone}`} /> {text} <b>{tones[tone as keyof typeof LEGEND]?.length ?? 0}</b>
            </li>
          ))}
        </ul>
      </div>
      <Problem text={pods.problem || nodes.problem} />
      {pods.forbidden && <Empty>You may not list pods {namespace ? `in ${namespace}` : "in all namespaces. Choose one"}.</Empty>}
      {names.length === 0 && !pods.forbidden && <Empty>{pods.loaded ? "There are no nodes and no pods." : "Loading…"}</Empty>}
      <div class={shown.length <= MAX_NAMES ? "map-nodes" : "map-nodes dense"}>
        {names.slice(0, drawn).map((name) => (
          <NodeCard
            key={name}
            name={name}
            node={known.get(name)}
            isGone={known.size > 0 && !known.has(name)}
            dots={placed.get(name) ?? []}
            hasNames={shown.length <= MAX_NAMES}
          />
        ))}
      </div>
      {moves.length > 0 && (
        <Card title="Pods that moved while you watched">
          <ul class="map-moves">
            {moves.map(({ from, to, time }) => (
              <li key={to.uid}>
                <span class="muted">{timeText(time)}</span> {from.node} → {to.node}:{" "}
                <a href={objectHref("pods", to.namespace, to.name, "why")}>{to.name}</a>
              </li>
            ))}
          </ul>
        </Card>
      )}
    </div>
  );
}

/** How many nodes to draw: more with each frame, until all are there. @param sizes the numbers of their pods */
function useDrawnNodes(sizes: number[], isLoaded: boolean): number {
  const [allowed, setAllowed] = useState(PODS_PER_FRAME);
  let pods = 0;
  const beyond = sizes.findIndex((size) => {
    pods += size;
    return pods > allowed;
  });
  useEffect(
    () => setAllowed(!isLoaded ? PODS_PER_FRAME : beyond < 0 ? Number.POSITIVE_INFINITY : allowed + PODS_PER_FRAME),
    [isLoaded, allowed],
  );
  return beyond < 0 ? sizes.length : beyond + 1;
}

interface NodeProps {
  /** empty for the pods that wait for a node */
  name: string;
  node: KubeObject | undefined;
  isGone: boolean;
  dots: Dot[];
  hasNames: boolean;
}

function NodeCard({ name, node, isGone, dots, hasNames }: NodeProps) {
  const known = node && statusOf(node);
  const status = known?.text ?? (isGone && name ? "Deleted" : "");
  const count = dots.filter(({ hasEnded }) => !hasEnded).length;
  const tone = status === "Deleted" ? "bad" : (known?.tone ?? "unknown");
  return (
    <div class={`map-node ${name ? tone : "waiting"}`} data-node={name}>
      <div class="map-node-head">
        <h2>{node ? <a href={objectHref("nodes", "", name)}>{name}</a> : name || "Without a node"}</h2>
        {status !== "" && <Badge tone={tone}>{status}</Badge>}
        <span class="muted">{count === 1 ? "1 pod" : `${count} pods`}</span>
      </div>
      <NodePods node={name} dots={dots} hasNames={hasNames} />
    </div>
  );
}
