import type { Kind } from "./discovery";

export interface Container {
  name: string;
  image?: string;
  ports?: { containerPort: number; protocol?: string; name?: string }[];
  resources?: { requests?: Record<string, string>; limits?: Record<string, string> };
  restartPolicy?: string;
  env?: { name: string; valueFrom?: { configMapKeyRef?: Named; secretKeyRef?: Named } }[];
  envFrom?: { configMapRef?: Named; secretRef?: Named }[];
}

interface Named {
  name?: string;
}

export interface ContainerState {
  waiting?: { reason?: string; message?: string };
  running?: { startedAt?: string };
  terminated?: { reason?: string; message?: string; exitCode?: number; signal?: number; startedAt?: string; finishedAt?: string };
}

export interface ContainerStatus {
  name: string;
  ready?: boolean;
  started?: boolean;
  restartCount?: number;
  state?: ContainerState;
  lastState?: ContainerState;
}

export interface Condition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
  lastTransitionTime?: string;
}

export interface Owner {
  apiVersion: string;
  kind: string;
  name: string;
  uid: string;
  controller?: boolean;
}

/** A selector of a workload. That of a Service is a plain map of labels. */
export interface Selector {
  matchLabels?: Record<string, string>;
  matchExpressions?: { key: string; operator: string; values?: string[] }[];
}

export interface Volume {
  name: string;
  configMap?: Named;
  secret?: { secretName?: string };
  persistentVolumeClaim?: { claimName?: string };
  projected?: { sources?: { configMap?: Named; secret?: Named }[] };
}

export interface Spec {
  nodeName?: string;
  replicas?: number;
  unschedulable?: boolean;
  completions?: number;
  suspend?: boolean;
  paused?: boolean;
  updateStrategy?: { type?: string; rollingUpdate?: { partition?: number } };
  scaleTargetRef?: { apiVersion?: string; kind: string; name: string };
  minReplicas?: number;
  maxReplicas?: number;
  schedule?: string;
  type?: string;
  clusterIP?: string;
  externalName?: string;
  ports?: { port: number; protocol?: string }[];
  selector?: Selector | Record<string, string>;
  template?: { metadata?: { labels?: Record<string, string>; annotations?: Record<string, string> }; spec?: Spec };
  jobTemplate?: { spec?: Spec };
  containers?: Container[];
  initContainers?: Container[];
  ephemeralContainers?: Container[];
  volumes?: Volume[];
  imagePullSecrets?: Named[];
  serviceAccountName?: string;
  volumeName?: string;
  storageClassName?: string;
  purpose?: string;
  claim?: string;
  intervalSeconds?: number;
  discard?: boolean;
  taints?: { key: string; value?: string; effect: string }[];
}

/** An object of the API, with the fields that the page reads. */
export interface KubeObject {
  apiVersion?: string;
  kind: string;
  metadata: {
    name: string;
    namespace?: string;
    uid: string;
    resourceVersion: string;
    generation?: number;
    labels?: Record<string, string>;
    annotations?: Record<string, string>;
    ownerReferences?: Owner[];
    creationTimestamp?: string;
    deletionTimestamp?: string;
  };
  spec?: Spec;
  status?: {
    allocatable?: { cpu?: string; memory?: string; pods?: string };
    addresses?: { type: string; address: string }[];
    phase?: string;
    reason?: string;
    message?: string;
    contentTime?: string;
    podIP?: string;
    replicas?: number;
    readyReplicas?: number;
    updatedReplicas?: number;
    numberReady?: number;
    desiredNumberScheduled?: number;
    succeeded?: number;
    active?: number;
    ready?: number;
    failed?: number;
    conditions?: Condition[];
    containerStatuses?: ContainerStatus[];
    initContainerStatuses?: ContainerStatus[];
    ephemeralContainerStatuses?: ContainerStatus[];
  };
  endpoints?: {
    addresses: string[];
    nodeName?: string;
    conditions?: { ready?: boolean };
    targetRef?: { name?: string; uid?: string };
  }[];
  involvedObject?: { apiVersion?: string; kind?: string; namespace?: string; name?: string; uid?: string };
  type?: string;
  reason?: string;
  message?: string;
  count?: number;
  lastTimestamp?: string | null;
  eventTime?: string | null;
}

/** What the tabs of an object's page receive. */
export interface ObjectProps {
  kind: Kind;
  object: KubeObject;
}

/** The order of the API. Comparing letters by the rules of a language would take long for thousands. */
export const order = (a: string, b: string) => (a < b ? -1 : Number(a > b));

export function byName({ metadata: a }: KubeObject, { metadata: b }: KubeObject): number {
  return order(a.namespace ?? "", b.namespace ?? "") || order(a.name, b.name);
}

const DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";

/** The names of a pod's containers. The one that users mean if they name none is the first. */
export function containers({ metadata, spec = {} }: KubeObject): string[] {
  const all = [...(spec.containers ?? []), ...(spec.initContainers ?? []), ...(spec.ephemeralContainers ?? [])];
  const first = metadata.annotations?.[DEFAULT_CONTAINER];
  return all.map(({ name }) => name).sort((a, b) => Number(b === first) - Number(a === first));
}

/** An object's name, after its namespace. */
export function title({ metadata: { namespace, name } }: Pick<KubeObject, "metadata">): string {
  return namespace ? `${namespace}/${name}` : name;
}

/** A custom kind may have anything in place of the conditions, and of their fields. */
const storedConditions = ({ status }: KubeObject) => (Array.isArray(status?.conditions) ? status.conditions : []);

function asText(value: unknown): string | undefined {
  if (value === undefined || value === null) return undefined;
  return typeof value === "string" ? value : JSON.stringify(value);
}

const withTexts = ({ type, status, reason, message, lastTransitionTime }: Condition): Condition => ({
  type,
  status: asText(status) ?? "",
  reason: asText(reason),
  message: asText(message),
  lastTransitionTime: asText(lastTransitionTime),
});

export const conditions = (object: KubeObject) =>
  storedConditions(object)
    .filter((one) => typeof one?.type === "string")
    .map(withTexts);

export function condition(object: KubeObject, type: string): Condition | undefined {
  const found = storedConditions(object).find((one) => one?.type === type);
  return found && withTexts(found);
}

/** The kind of an object; empty for custom kinds, which may have the same names, and for others of a group with a domain. */
export const coreKind = ({ apiVersion, kind }: KubeObject) => (apiVersion?.includes(".") ? "" : kind);

/** The first of some times. */
export const earliest = (times: (string | undefined)[]) => times.filter(Boolean).sort()[0];

/** The time of an Event. */
export function eventTime(event: KubeObject): string {
  return event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp ?? "";
}

/** The selector of a workload or a Service as the text of a `labelSelector`; empty if it has none. */
export function selectorText({ spec }: KubeObject): string {
  const selector = spec?.selector ?? {};
  const { matchLabels, matchExpressions } = selector as Selector;
  const isPlain = typeof matchLabels !== "object" && typeof matchExpressions !== "object";
  const labels = Object.entries(isPlain ? selector : (matchLabels ?? {})).map(([key, value]) => `${key}=${value}`);
  const expressions = (isPlain ? [] : (matchExpressions ?? [])).map(({ key, operator, values = [] }) => {
    if (operator === "Exists") return key;
    return operator === "DoesNotExist" ? `!${key}` : `${key} ${operator.toLowerCase()} (${values.join(",")})`;
  });
  return [...labels, ...expressions].join(",");
}
