import { earliest, eventTime, type KubeObject, order, title } from "../api/objects";
import { failingSince, type Status, statusAt, statusOf } from "../api/status";
import type { Reference } from "../ui/object-link";

/** Something that is not well. The pods of a workload are one trouble. */
export interface Trouble extends Status {
  subject: Reference;
  /** The worst come first. Among equals, those on lost nodes come last. */
  pods: UnwellPod[];
}

export interface UnwellPod {
  pod: KubeObject;
  status: Status;
  /** the name of its node if that is not ready, or else empty */
  lostNode: string;
}

/** The pods in groups that may share a cause. A lost node explains only its own pods, and a crash none that merely wait. */
export function byCause(pods: UnwellPod[]): UnwellPod[][] {
  return [...Map.groupBy(pods, ({ status, lostNode }) => (lostNode ? `node ${lostNode}` : status.tone)).values()];
}

/** A pod that failed before its node was lost has both causes. */
function strandedText(node: string, { tone, why }: Status): string {
  const lost = `Its node ${node} is not ready.`;
  return tone === "bad" && why !== "" ? `${lost} Its last report: ${why}` : lost;
}

/** What starts or ends is no trouble for this long. */
const GRACE_MILLIS = 30_000;

export const isRecent = (time: string | undefined, now: number) => now - Date.parse(time ?? "") < GRACE_MILLIS;

export const referenceTo = ({ apiVersion, kind, metadata: { namespace, name } }: KubeObject) => ({
  apiVersion,
  kind,
  namespace,
  name,
});

export const keyOf = ({ kind, namespace = "", name }: Reference) => `${kind}/${namespace}/${name}`;

/** What a pod belongs to. A Deployment names its ReplicaSets after itself and the hash of their template. */
export function workloadOf(pod: KubeObject): Reference {
  const { namespace, ownerReferences, labels } = pod.metadata;
  const owner = ownerReferences?.find(({ controller }) => controller);
  if (owner === undefined || owner.kind === "Node") return referenceTo(pod);
  const hash = `-${labels?.["pod-template-hash"]}`;
  const isDeployed = owner.kind === "ReplicaSet" && owner.name.endsWith(hash);
  const [kind, name] = isDeployed ? ["Deployment", owner.name.slice(0, -hash.length)] : [owner.kind, owner.name];
  return { apiVersion: owner.apiVersion, kind, namespace, name };
}

/** The message of the newest warning about each object, by its uid. */
function lastWarnings(events: KubeObject[]): Map<string | undefined, string> {
  const sorted = events.toSorted((a, b) => order(eventTime(a), eventTime(b)));
  return new Map(sorted.map(({ involvedObject, message = "" }) => [involvedObject?.uid, message]));
}

const rank = ({ tone, subject }: Trouble) => (tone === "bad" ? 0 : 2) + (subject.kind === "Node" ? 0 : 1);

/**
 * What is wrong at a moment, the worst first.
 *
 * @param others nodes, workloads and claims
 * @param warnings Events, which explain what has no message of its own
 */
export function troubles(pods: KubeObject[], others: KubeObject[], warnings: KubeObject[], now: number): Trouble[] {
  const warned = lastWarnings(warnings);
  const isOld = ({ since }: Status) => !isRecent(since, now);
  const isUnwell = (status: Status) => status.tone === "bad" || (status.tone === "busy" && isOld(status));
  const found = new Map<string, Trouble>();
  const known = new Map<string, Status>();
  const beginnings = new Map(others.map((object) => [keyOf(referenceTo(object)), failingSince(object)]));
  const rated = pods.map((pod) => ({ pod, status: statusAt(pod, now) }));
  const starting = new Set(
    rated.filter(({ status }) => status?.tone === "busy" && !isOld(status)).map(({ pod }) => keyOf(workloadOf(pod))),
  );
  for (const object of others) {
    const status = statusOf(object);
    if (status === undefined) continue;
    const subject = referenceTo(object);
    known.set(keyOf(subject), status);
    const isStarting = status.why === "" && (!isOld(status) || starting.has(keyOf(subject)));
    if (!isUnwell(status) || isStarting) continue;
    found.set(keyOf(subject), { ...status, why: status.why || (warned.get(object.metadata.uid) ?? ""), subject, pods: [] });
  }
  for (const { pod, status } of rated) {
    if (status === undefined || !isUnwell(status)) continue;
    const subject = workloadOf(pod);
    const owner = known.get(keyOf(subject));
    // A pod that has failed stays for a while after another has taken its place.
    if (pod.status?.phase === "Failed" && (owner?.tone === "good" || owner?.tone === "done")) continue;
    const node = known.get(`Node//${pod.spec?.nodeName}`);
    const isStranded = node?.text.startsWith("NotReady");
    // The node is the trouble, if the workload has got over it.
    if (isStranded && owner?.tone === "good") continue;
    const lostNode = isStranded ? (pod.spec?.nodeName ?? "") : "";
    if (lostNode) status.why = strandedText(lostNode, status);
    else if (status.tone === "busy") status.why = warned.get(pod.metadata.uid) ?? status.why;
    const trouble = found.get(keyOf(subject)) ?? {
      ...(owner ?? status),
      tone: status.tone,
      subject,
      pods: [],
    };
    found.set(keyOf(subject), trouble);
    trouble.pods.push({ pod, status, lostNode });
  }
  for (const trouble of found.values()) {
    const isBad = ({ status }: UnwellPod) => Number(status.tone === "bad");
    const isLost = ({ lostNode }: UnwellPod) => Number(lostNode !== "");
    trouble.pods.sort((a, b) => isBad(b) - isBad(a) || isLost(a) - isLost(b) || order(title(a.pod), title(b.pod)));
    const worst = trouble.pods[0]?.status;
    if (worst?.why) trouble.why = worst.why;
    if (worst?.tone === "bad") trouble.tone = "bad";
    if (worst)
      trouble.since = earliest([beginnings.get(keyOf(trouble.subject)), ...trouble.pods.map(({ status }) => status.since)]);
  }
  return [...found.values()].sort((a, b) => rank(a) - rank(b) || order(keyOf(a.subject), keyOf(b.subject)));
}
