import { byName, condition, type KubeObject, selectorText, title } from "../api/objects";
import { type Status, statusOf } from "../api/status";
import { endpoints, SERVICE_NAME } from "../object/endpoints";
import { selectorOf } from "../object/uses";
import { isRecent, referenceTo, type Trouble } from "./troubles";

interface Seen {
  services: KubeObject[];
  /** all EndpointSlices of these Services */
  slices: KubeObject[];
  /** null if they cannot be read */
  pods: KubeObject[] | null;
  /** Deployments and StatefulSets */
  workloads: KubeObject[];
}

const isActive = ({ metadata, status }: KubeObject) =>
  !metadata.deletionTimestamp && status?.phase !== "Succeeded" && status?.phase !== "Failed";

/** A pod needs a while to get ready, and its endpoint follows a moment later. */
const isStarting = (pod: KubeObject, now: number) =>
  statusOf(pod)?.tone !== "bad" && isRecent(condition(pod, "Ready")?.lastTransitionTime ?? pod.metadata.creationTimestamp, now);

/** Why a Service has no ready endpoint; undefined while what it selects is starting. */
function cause(service: KubeObject, { pods, workloads }: Seen, now: number): Omit<Status, "text"> | undefined {
  const isNear = ({ metadata }: KubeObject) => metadata.namespace === service.metadata.namespace;
  const selects = selectorOf(service);
  const selected = pods?.filter((pod) => isNear(pod) && isActive(pod) && selects(pod.metadata.labels)) ?? [];
  if (selected.some((pod) => isStarting(pod, now))) return undefined;
  if (selected.length > 0) {
    return { tone: "bad", why: `It selects ${selected.length} pod${selected.length === 1 ? "" : "s"}, but can send to none.` };
  }
  const owners = workloads.filter((one) => isNear(one) && selects(one.spec?.template?.metadata?.labels));
  const wanted = owners.find(({ spec }) => spec?.replicas !== 0);
  if (wanted) {
    const why = `${wanted.kind} ${wanted.metadata.name} has no ready pod.`;
    return isRecent(statusOf(wanted)?.since, now) ? undefined : { tone: "bad", why };
  }
  const [stopped] = owners;
  if (stopped) return { tone: "done", why: `${stopped.kind} ${stopped.metadata.name} is scaled to zero.` };
  const labels = selectorText(service);
  return { tone: "unknown", why: `No ${pods ? "active" : "ready"} pod has the labels ${labels}. That may be intended.` };
}

/** The Services that have a selector and no ready endpoint. Only those that should have one are `bad`. */
export function unservedServices(seen: Seen, now: number): Trouble[] {
  const slices = Map.groupBy(seen.slices, ({ metadata }) => `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME]}`);
  return seen.services
    .filter((service) => service.spec?.type !== "ExternalName" && selectorText(service) !== "")
    .filter(({ metadata }) => !metadata.deletionTimestamp && !isRecent(metadata.creationTimestamp, now))
    .filter((service) => !endpoints(slices.get(title(service)) ?? []).some(({ ready }) => ready))
    .toSorted(byName)
    .flatMap((service) => {
      const status = cause(service, seen, now);
      return status ? [{ ...status, text: "No ready endpoint", subject: referenceTo(service), pods: [] }] : [];
    });
}
