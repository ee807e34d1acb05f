import type { KubeObject, Spec } from "../api/objects";
import type { Reference } from "../ui/object-link";

type Named = [kind: string, name: string | undefined];

interface Backend {
  service?: { name?: string };
}

/** The fields of other kinds than workloads that name an object. */
interface Links {
  ingressClassName?: string;
  defaultBackend?: Backend;
  rules?: { http?: { paths?: { backend?: Backend }[] } }[];
  tls?: { secretName?: string }[];
  serviceName?: string;
  scaleTargetRef?: { kind: string; name: string };
}

/** The specification of a pod, or of the pods that a workload makes. */
export function podSpecOf({ apiVersion, kind, spec }: KubeObject): Spec | undefined {
  if (apiVersion?.includes(".")) return undefined;
  return kind === "Pod" ? spec : (spec?.jobTemplate?.spec ?? spec)?.template?.spec;
}

function ofPod(spec: Spec): Named[] {
  const containers = [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
  const variables = containers.flatMap(({ env }) => env ?? []);
  const sources = containers.flatMap(({ envFrom }) => envFrom ?? []);
  const volumes = spec.volumes ?? [];
  // Each pod gets this volume for its service account.
  const projected = volumes.flatMap(({ name, projected }) =>
    name.startsWith("kube-api-access-") ? [] : (projected?.sources ?? []),
  );
  const all = (kind: string, names: (string | undefined)[]) => names.map((name): Named => [kind, name]);
  return [
    ["Node", spec.nodeName],
    ...all("ConfigMap", [
      ...variables.map(({ valueFrom }) => valueFrom?.configMapKeyRef?.name),
      ...sources.map(({ configMapRef }) => configMapRef?.name),
      ...[...volumes, ...projected].map(({ configMap }) => configMap?.name),
    ]),
    ...all("Secret", [
      ...variables.map(({ valueFrom }) => valueFrom?.secretKeyRef?.name),
      ...sources.map(({ secretRef }) => secretRef?.name),
      ...volumes.map(({ secret }) => secret?.secretName),
      ...projected.map(({ secret }) => secret?.name),
      ...(spec.imagePullSecrets ?? []).map(({ name }) => name),
    ]),
    ...all(
      "PersistentVolumeClaim",
      volumes.map(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName),
    ),
    ["ServiceAccount", spec.serviceAccountName],
  ];
}

function ofOthers({ apiVersion, kind, spec = {}, involvedObject }: KubeObject): Named[] {
  const links = spec as Links;
  if (apiVersion === "networking.k8s.io/v1" && kind === "Ingress") {
    const backends = [
      links.defaultBackend,
      ...(links.rules ?? []).flatMap(({ http }) => http?.paths ?? []).map((path) => path.backend),
    ];
    return [
      ...backends.map((backend): Named => ["Service", backend?.service?.name]),
      ...(links.tls ?? []).map(({ secretName }): Named => ["Secret", secretName]),
      ["IngressClass", links.ingressClassName],
    ];
  }
  if (apiVersion?.includes(".")) return [];
  return [
    ["Service", links.serviceName],
    ["PersistentVolume", spec.volumeName],
    ["StorageClass", spec.storageClassName],
    [links.scaleTargetRef?.kind ?? "", links.scaleTargetRef?.name],
    [involvedObject?.kind ?? "", involvedObject?.name],
  ];
}

/** The objects that an object names, each once. */
export function uses(object: KubeObject): Reference[] {
  const pod = podSpecOf(object);
  const named = new Map([...(pod ? ofPod(pod) : []), ...ofOthers(object)].map((one) => [one.join("/"), one]));
  const namespace = object.involvedObject?.namespace ?? object.metadata.namespace;
  return [...named.values()].flatMap(([kind, name]) => (name ? [{ kind, name, namespace }] : []));
}

/** Tells whether a Service sends its traffic to pods with some labels. It reads the selector once for thousands of pods. */
export function selectorOf({ spec }: KubeObject): (labels?: Record<string, string>) => boolean {
  const wanted = Object.entries(spec?.selector ?? {});
  return (labels = {}) => wanted.length > 0 && wanted.every(([key, value]) => labels[key] === value);
}
