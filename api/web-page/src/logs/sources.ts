import { containers, type KubeObject, order } from "../api/objects";

/** A container whose log is read. */
export interface Source {
  /** differs for a new pod of the same name */
  key: string;
  namespace: string;
  pod: string;
  container: string;
  /** how often it was restarted; missing for kept lines */
  restarts?: number;
}

export const MAX_SOURCES = 20;

/**
 * The containers that have a log, those of the newest pods first.
 *
 * @param name that of a container, or empty for all
 * @param previous whether the run before the present one is meant
 */
export function sourcesOf(pods: KubeObject[], name: string, previous: boolean): Source[] {
  const newest = pods.toSorted((a, b) => order(b.metadata.creationTimestamp ?? "", a.metadata.creationTimestamp ?? ""));
  return newest.flatMap((pod) => {
    const { containerStatuses = [], initContainerStatuses = [], ephemeralContainerStatuses = [] } = pod.status ?? {};
    const statuses = [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses];
    const hasLog = (container: string) => {
      const { state, lastState } = statuses.find((status) => status.name === container) ?? {};
      return lastState?.terminated || (!previous && (state?.running || state?.terminated));
    };
    const { uid, namespace = "", name: podName } = pod.metadata;
    return containers(pod)
      .filter((container) => (name === "" || container === name) && hasLog(container))
      .map((container) => ({
        key: `${uid}/${container}`,
        namespace,
        pod: podName,
        container,
        restarts: statuses.find((status) => status.name === container)?.restartCount ?? 0,
      }));
  });
}

/** The container whose log a pod's tab opens on: the default one, unless that waits for an init container with a log. */
export function firstContainer(pod: KubeObject): string {
  const [usual = ""] = containers(pod);
  const withLog = sourcesOf([pod], "", false).map(({ container }) => container);
  if (withLog.includes(usual)) return usual;
  // Init containers start one after the other, so the last one that has started is the one that holds up the pod.
  const last = pod.status?.initContainerStatuses?.findLast(({ name }) => withLog.includes(name));
  if (last === undefined) return usual;
  const isSidecar = pod.spec?.initContainers?.find(({ name }) => name === last.name)?.restartPolicy === "Always";
  const isDone = isSidecar ? last.started : last.state?.terminated?.exitCode === 0;
  return isDone ? usual : last.name;
}
