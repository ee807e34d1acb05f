import { podStatus, podTone, type Tone } from "../api/health";
import { condition, type KubeObject } from "../api/objects";
import { restartedContainer } from "../api/restarts";

/** What the map knows of a pod. */
export interface Dot {
  uid: string;
  namespace: string;
  name: string;
  /** empty until it is scheduled */
  node: string;
  /** the uid of its controller; empty if nothing would replace it on another node */
  owner: string;
  status: string;
  tone: Tone;
  hasEnded: boolean;
  isLeaving: boolean;
}

/** A watch replaces only the objects that change, so the other thousands need no work. */
const known = new WeakMap<KubeObject, Dot>();

export function dotOf(pod: KubeObject): Dot {
  let dot = known.get(pod);
  if (!dot) {
    const { uid, name, namespace = "", ownerReferences, deletionTimestamp } = pod.metadata;
    const owner = ownerReferences?.find(({ controller, kind }) => controller && kind !== "DaemonSet")?.uid ?? "";
    // Such a pod still counts as Running, and gets a replacement long before it is deleted.
    const isLost = condition(pod, "Ready")?.reason === "NodeNotReady";
    const status = podStatus(pod) + (isLost ? ", its node is lost" : "");
    const hasEnded = pod.status?.phase === "Failed" || pod.status?.phase === "Succeeded";
    const isLeaving = isLost || hasEnded || Boolean(deletionTimestamp);
    dot = {
      uid,
      name,
      namespace,
      owner,
      hasEnded,
      isLeaving,
      node: pod.spec?.nodeName ?? "",
      status,
      tone: isLost ? "bad" : podTone(pod),
    };
    known.set(pod, dot);
  }
  return dot;
}

/** As `dotOf`, but a pod that runs between two crashes is failing. */
export function dotAt(pod: KubeObject, now: number): Dot {
  const dot = dotOf(pod);
  const isRestarted = dot.tone !== "bad" && !dot.isLeaving && restartedContainer(pod, now) !== undefined;
  return isRestarted ? { ...dot, tone: "bad", status: `${dot.status}, restarted` } : dot;
}

/** The cluster waits up to a minute for a node's agent, and calls its pods ready meanwhile. */
export function doubted(dot: Dot, silentNodes: string[]): Dot {
  return dot.tone === "good" && silentNodes.includes(dot.node)
    ? { ...dot, tone: "busy", status: `${dot.status}, its node is not ready` }
    : dot;
}

const order = (a: string, b: string) => (a < b ? -1 : Number(a > b));

/** The pods of each node, by namespace and name. */
export function byNode(dots: Dot[]): Map<string, Dot[]> {
  const nodes = Map.groupBy(dots, ({ node }) => node);
  for (const some of nodes.values()) some.sort((a, b) => order(a.namespace, b.namespace) || order(a.name, b.name));
  return nodes;
}

/** A pod that has left, and whose successor is not on a node yet. */
export interface Vacancy {
  dot: Dot;
  since: number;
}

export interface Move {
  from: Dot;
  to: Dot;
}

/** After this, a new pod of the same owner is taken for a scale-up. */
const VACANCY_MILLIS = 60_000;

const settled = (dots: Dot[]) =>
  new Map(dots.filter((dot) => dot.owner && dot.node && !dot.isLeaving).map((dot) => [dot.uid, dot]));

/** Pairs the pods that have left a node with new ones of the same owner. Pods do not move, but this is how it looks. */
export function movesBetween(
  before: Dot[],
  after: Dot[],
  earlier: Vacancy[],
  time: number,
): { moves: Move[]; vacancies: Vacancy[] } {
  const [was, is] = [settled(before), settled(after)];
  const completed = new Set(after.filter(({ tone }) => tone === "done").map(({ uid }) => uid));
  const left = [...was.values()].filter(({ uid }) => !is.has(uid) && !completed.has(uid)).map((dot) => ({ dot, since: time }));
  const open = Map.groupBy([...earlier.filter(({ since }) => time - since <= VACANCY_MILLIS), ...left], ({ dot }) => dot.owner);
  const moves: Move[] = [];
  for (const to of is.values()) {
    const ofOwner = was.has(to.uid) ? undefined : open.get(to.owner);
    if (!ofOwner) continue;
    const [vacancy] = ofOwner.splice(
      Math.max(
        0,
        ofOwner.findIndex(({ dot }) => dot.node === to.node),
      ),
      1,
    );
    if (vacancy && vacancy.dot.node !== to.node) moves.push({ from: vacancy.dot, to });
  }
  return { moves, vacancies: [...open.values()].flat() };
}
