import { useMemo } from "preact/hooks";
import { kindByKey } from "../api/discovery";
import { isStranded } from "../api/health";
import { coreKind, type KubeObject } from "../api/objects";
import { type Status, statusAt } from "../api/status";
import { useList } from "../api/use-list";
import { useCluster } from "../shell/context";
import { useClock } from "../ui/age";
import { keyOf, referenceTo, workloadOf } from "./troubles";

/**
 * The statuses of the pods that fail, by their own keys and by those of their workloads. Between two crashes a pod is ready, so
 * neither the status of its workload nor its row in a table shows that it fails.
 */
export type Failing = Map<string, Status>;

export const isWorkload = (kind: string) => /^(Deployment|(Stateful|Daemon|Replica)Set|ReplicationController|Job)$/.test(kind);

export function failingOf(pods: KubeObject[], now: number): Failing {
  const failing: Failing = new Map();
  for (const pod of pods) {
    const { namespace, ownerReferences, deletionTimestamp } = pod.metadata;
    const status = statusAt(pod, now);
    // A workload replaces such pods, and may have got over them.
    const isLeaving = deletionTimestamp || pod.status?.phase === "Failed" || isStranded(pod);
    if (status?.tone !== "bad" || isLeaving) continue;
    const owner = ownerReferences?.find(({ controller, kind }) => controller && isWorkload(kind));
    const subjects = [referenceTo(pod), workloadOf(pod), ...(owner ? [{ ...owner, namespace }] : [])];
    for (const subject of subjects) failing.set(keyOf(subject), status);
  }
  return failing;
}

/** What follows the status of a workload that has a failing pod. */
export const A_POD_FAILS = ", a pod fails";

/** As `statusAt`, but a workload fails if one of its pods does. */
export function statusAmong(failing: Failing, object: KubeObject, now: number): Status | undefined {
  const status = statusAt(object, now);
  const ofPod = failing.get(keyOf(referenceTo(object)));
  if (!ofPod || !status || status.tone === "bad" || status.tone === "done") return status;
  return { ...ofPod, text: status.text + A_POD_FAILS };
}

const CLOCK_MILLIS = 5000;

/** The failing pods of a namespace, or of all. Nothing is read unless they are wanted. */
export function useFailing(isWanted: boolean, namespace: string | undefined): Failing {
  const { kinds } = useCluster();
  const now = useClock(CLOCK_MILLIS);
  const { objects } = useList(isWanted ? kindByKey(kinds, "pods") : undefined, { namespace });
  return useMemo(() => failingOf(objects, now), [objects, Math.floor(now / CLOCK_MILLIS)]);
}

/** How an object is doing at the chosen moment, with its pods. */
export function useStatus(object: KubeObject | undefined): Status | undefined {
  const now = useClock(CLOCK_MILLIS);
  const failing = useFailing(object !== undefined && isWorkload(coreKind(object)), object?.metadata.namespace);
  return object && statusAmong(failing, object, now);
}
