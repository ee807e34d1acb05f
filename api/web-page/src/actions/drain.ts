import { type Api, pause, Refusal, reason } from "../api/api";
import type { KubeObject } from "../api/objects";

/** What a drain does with a pod, and what is lost by that. */
export interface Fate {
  stays: boolean;
  isLoss: boolean;
  note: string;
}

/** The rules of `kubectl drain --ignore-daemonsets`. A loss is what it wants `--force` or `--delete-emptydir-data` for. */
export function fateOf({ metadata, spec, status }: KubeObject): Fate {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  if (metadata.annotations?.["kubernetes.io/config.mirror"]) return { stays: true, isLoss: false, note: "a static pod" };
  if (status?.phase === "Succeeded" || status?.phase === "Failed") return { stays: false, isLoss: false, note: "has ended" };
  if (owner?.kind === "DaemonSet") return { stays: true, isLoss: false, note: "of a DaemonSet" };
  if (!owner) return { stays: false, isLoss: true, note: "nothing will replace it" };
  const hasData = spec?.volumes?.some((volume) => "emptyDir" in volume) ?? false;
  return { stays: false, isLoss: hasData, note: hasData ? "loses the data of its emptyDir" : "" };
}

export interface Eviction {
  pod: KubeObject;
  state: "Waiting" | "Blocked" | "Refused" | "Stopping" | "Gone";
  /** the server's words, if it has refused */
  why: string;
}

const ROUND_MILLIS = 2000;

async function podsOn(api: Api, node: string, signal: AbortSignal): Promise<KubeObject[]> {
  const query = new URLSearchParams({ fieldSelector: `spec.nodeName=${node}` });
  return (await api.json<{ items: KubeObject[] }>(`/api/v1/pods?${query}`, signal)).items;
}

async function evict(api: Api, pod: KubeObject): Promise<Eviction> {
  const { namespace = "", name, uid } = pod.metadata;
  const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { namespace, name } };
  try {
    const path = `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(name)}/eviction`;
    await api.post(path, { ...eviction, deleteOptions: { preconditions: { uid } } });
    return { pod, state: "Stopping", why: "" };
  } catch (failure) {
    if (!(failure instanceof Refusal)) throw failure;
    // The pod may be gone, or the server may know no evictions. The next list tells.
    if (failure.code === 404) return { pod, state: "Waiting", why: failure.message };
    return { pod, state: failure.code === 429 ? "Blocked" : "Refused", why: failure.message };
  }
}

/** How a drain has ended. */
export type Ending =
  | { type: "drained" | "uncordoned" | "stopped" }
  /** The pods of the beginning are gone, but these have come since. */
  | { type: "refilled"; pods: KubeObject[] };

async function isCordoned(api: Api, node: string, signal: AbortSignal): Promise<boolean> {
  return (await api.json<KubeObject>(`/api/v1/nodes/${encodeURIComponent(node)}`, signal)).spec?.unschedulable === true;
}

/**
 * Evicts the pods that a cordoned node has now until they are gone, until somebody uncordons it, or until the signal. Evictions that
 * are refused are repeated. Pods that come later are left alone: one that tolerates the cordon would be replaced and evicted for ever.
 *
 * @param acceptedLosses the uids of the pods that may be evicted though nothing replaces them, or they have data
 * @param report receives all evictions after each step, and why the cluster cannot be read
 */
export async function drain(
  api: Api,
  node: string,
  acceptedLosses: string[],
  signal: AbortSignal,
  report: (evictions: Eviction[], problem: string) => void,
): Promise<Ending> {
  const all = new Map<string, Eviction>();
  const tell = (problem = "") => report([...all.values()], problem);
  while (!signal.aborted) {
    try {
      const present = (await podsOn(api, node, signal)).filter((pod) => !fateOf(pod).stays);
      const pods = all.size === 0 ? present : present.filter(({ metadata }) => all.has(metadata.uid));
      const left = new Set(pods.map(({ metadata }) => metadata.uid));
      for (const [uid, { pod }] of all) if (!left.has(uid)) all.set(uid, { pod, state: "Gone", why: "" });
      for (const pod of pods) if (!all.has(pod.metadata.uid)) all.set(pod.metadata.uid, { pod, state: "Waiting", why: "" });
      tell();
      // The node is read after its pods, so that an empty list counts only if no new pod can follow it.
      if (!(await isCordoned(api, node, signal))) return { type: "uncordoned" };
      if (present.length === 0) return { type: "drained" };
      if (pods.length === 0) return { type: "refilled", pods: present };
      for (const pod of pods) {
        const { uid, deletionTimestamp } = pod.metadata;
        if (signal.aborted) break;
        if (deletionTimestamp) all.set(uid, { pod, state: "Stopping", why: "" });
        else if (fateOf(pod).isLoss && !acceptedLosses.includes(uid))
          all.set(uid, { pod, state: "Refused", why: fateOf(pod).note });
        else all.set(uid, await evict(api, pod));
        tell();
      }
    } catch (failure) {
      if (!signal.aborted) tell(reason(failure));
    }
    if (!signal.aborted) await pause(ROUND_MILLIS, signal);
  }
  return { type: "stopped" };
}
