import { nodeStatus, podStatus, podTone, type Tone, toneOf } from "./health";
import {
  type Condition,
  type ContainerState,
  type ContainerStatus,
  condition,
  coreKind,
  earliest,
  type KubeObject,
} from "./objects";
import { restartedContainer } from "./restarts";

/** How an object is doing. */
export interface Status {
  text: string;
  tone: Tone;
  /** what the object says about the cause, if it is not well */
  why: string;
  since?: string | undefined;
}

const explained = (one: { reason?: string; message?: string } | undefined) => one?.message || one?.reason || "";

/** Why a container does not work; empty if it does, or is only starting. */
export function containerTrouble({ name, state = {}, lastState = {}, restartCount = 0 }: ContainerStatus): string {
  const { waiting } = state;
  const ended = state.terminated ?? (waiting?.reason === "CrashLoopBackOff" ? lastState.terminated : undefined);
  if (ended === undefined) return waiting?.message ?? "";
  if (!ended.exitCode && !waiting) return "";
  return endText(name, ended, restartCount);
}

function endText(name: string, ended: NonNullable<ContainerState["terminated"]>, restartCount: number): string {
  const how = ended.reason === "OOMKilled" ? "ran out of memory" : `ended with exit code ${ended.exitCode ?? 0}`;
  const restarts = restartCount === 0 ? "" : `, after ${restartCount} restart${restartCount === 1 ? "" : "s"}`;
  return `The container ${name} ${how}${restarts}${ended.message ? `: ${ended.message}` : "."}`;
}

function ofPod(pod: KubeObject): Status {
  const { initContainerStatuses = [], containerStatuses = [], message } = pod.status ?? {};
  const tone = podTone(pod);
  const unmet = [condition(pod, "PodScheduled"), condition(pod, "Ready")].find((one) => one && one.status !== "True");
  const why = [...initContainerStatuses, ...containerStatuses].map(containerTrouble).find(Boolean) || message || explained(unmet);
  const since = pod.metadata.deletionTimestamp ?? unmet?.lastTransitionTime ?? pod.metadata.creationTimestamp;
  const printed = podStatus(pod);
  const text = printed === "Running" && tone !== "good" ? "Running, not ready" : printed;
  return { text, tone, why: tone === "good" || tone === "done" ? "" : why, since };
}

const ALARM = /Pressure|Unavailable|Fail|Degraded|Stalled|DisruptionTarget|Error|Denied|Limited|Terminating|Lost|NotReady/;
const WANTED =
  /Ready|Available|Initialized|Scheduled|Progressing|Complete|Succe|Established|Accepted|Approved|Healthy|AbleToScale|ScalingActive|DisruptionAllowed|Guarded/;

/** Whether a condition is good news. For some types, such as `MemoryPressure`, that is the status `False`. Others are not known. */
export function conditionTone({ type, status, reason }: Condition): Tone {
  if (reason === "PodCompleted" || type === "Suspended") return "done";
  if (status !== "True" && status !== "False") return "busy";
  const isAlarm = ALARM.test(type);
  if (!isAlarm && !WANTED.test(type)) return "unknown";
  return (status === "True") === isAlarm ? "bad" : "good";
}

function ofNode(node: KubeObject): Status {
  const text = nodeStatus(node);
  const ready = condition(node, "Ready");
  if (toneOf(text) === "bad") return { text, tone: "bad", why: explained(ready), since: ready?.lastTransitionTime };
  const alarm = node.status?.conditions?.find((one) => one.status === "True" && conditionTone(one) === "bad");
  if (alarm) return { text: `${text},${alarm.type}`, tone: "bad", why: explained(alarm), since: alarm.lastTransitionTime };
  return { text, tone: toneOf(text), why: node.spec?.unschedulable ? "The node is cordoned, and gets no new pods." : "" };
}

function failureOf(workload: KubeObject): Condition | undefined {
  // An undone rollout counts as failed for a while, but the workload runs as before.
  const isUndone = ["Undoing", "Undone"].includes(condition(workload, "Guarded")?.reason ?? "");
  const progress = isUndone ? undefined : condition(workload, "Progressing");
  return condition(workload, "ReplicaFailure") ?? (progress?.status === "False" ? progress : undefined);
}

/** Since when a workload says that it is unavailable or stuck; undefined if it says neither. */
export function failingSince(workload: KubeObject): string | undefined {
  const available = condition(workload, "Available");
  const alarms = [failureOf(workload), available?.status === "False" ? available : undefined];
  return earliest(alarms.map((alarm) => alarm?.lastTransitionTime));
}

function ofWorkload(object: KubeObject, ready = 0, wanted = 1): Status {
  const text = `${ready}/${wanted} ready`;
  const failure = failureOf(object);
  if (failure) return { text: `${text}, stuck`, tone: "bad", why: explained(failure), since: failingSince(object) };
  const since = condition(object, "Available")?.lastTransitionTime ?? object.metadata.creationTimestamp;
  const { replicas = 0, updatedReplicas = 0 } = object.status ?? {};
  const isUpdating = object.kind === "Deployment" && updatedReplicas < replicas && toneOf(text) === "good";
  return isUpdating ? { text: `${text}, updating`, tone: "busy", why: "", since } : { text, tone: toneOf(text), why: "", since };
}

function ofUnfinishedJob({ metadata, status }: KubeObject): Status {
  const { active = 0, ready = active, failed = 0, succeeded = 0 } = status ?? {};
  const since = metadata.creationTimestamp;
  if (failed > 0 && succeeded === 0) {
    const why = `${failed === 1 ? "One pod has" : `${failed} pods have`} failed, and none has succeeded.`;
    return { text: `Running, ${failed} failed`, tone: ready > 0 ? "busy" : "bad", why, since };
  }
  if (ready > 0) return { text: "Running", tone: "good", why: "" };
  return { text: `Running, no ${active === 0 ? "active" : "ready"} pod`, tone: "busy", why: "", since };
}

function ofJob(job: KubeObject): Status {
  const end = ["Failed", "Complete", "Suspended"].map((type) => condition(job, type)).find((one) => one?.status === "True");
  if (end === undefined) return ofUnfinishedJob(job);
  const text = end.type;
  return { text, tone: toneOf(text), why: text === "Failed" ? explained(end) : "", since: end.lastTransitionTime };
}

/** What an object of any kind says about its present state; undefined if it says nothing. For pods, see `statusAt`. */
export function statusOf(object: KubeObject): Status | undefined {
  const { metadata, spec, status } = object;
  const builtIn = coreKind(object);
  if (builtIn === "Pod") return ofPod(object);
  if (metadata.deletionTimestamp) return { text: "Terminating", tone: "busy", why: "", since: metadata.deletionTimestamp };
  switch (builtIn) {
    case "Node":
      return ofNode(object);
    case "Deployment":
    case "StatefulSet":
    case "ReplicaSet":
    case "ReplicationController":
      return ofWorkload(object, status?.readyReplicas, spec?.replicas);
    case "DaemonSet":
      return ofWorkload(object, status?.numberReady, status?.desiredNumberScheduled ?? 0);
    case "Job":
      return ofJob(object);
    case "CronJob":
      return spec?.suspend ? { text: "Suspended", tone: "done", why: "" } : undefined;
  }
  const ready = condition(object, "Ready");
  if (typeof status?.phase === "string") {
    const tone = toneOf(status.phase);
    if (ready && ready.status !== "True" && (tone === "good" || tone === "unknown")) {
      return { text: `${status.phase}, not ready`, tone: "bad", why: explained(ready), since: ready.lastTransitionTime };
    }
    const why = tone === "bad" && typeof status.message === "string" ? status.message : "";
    return { text: status.phase, tone, why, since: metadata.creationTimestamp };
  }
  if (ready === undefined) return undefined;
  return ready.status === "True"
    ? { text: "Ready", tone: "good", why: "" }
    : { text: "NotReady", tone: "bad", why: explained(ready) };
}

/** As `statusOf`, but a pod that runs between two crashes is failing. @param now the moment that is shown */
export function statusAt(object: KubeObject, now: number): Status | undefined {
  const status = statusOf(object);
  const isRunning = coreKind(object) === "Pod" && !object.metadata.deletionTimestamp && status?.tone !== "bad";
  const container = isRunning ? restartedContainer(object, now) : undefined;
  const ended = container?.lastState?.terminated;
  if (!container || !ended) return status;
  const why = endText(container.name, ended, container.restartCount ?? 0);
  return { text: `${status?.text}, restarted`, tone: "bad", why, since: ended.finishedAt };
}
