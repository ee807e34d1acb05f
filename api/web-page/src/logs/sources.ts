import { containers, type KubeObject, order } from "../api/objects";

/** A container whose log is read. */
export interface Source {
  /** differs for a new pod of the same name */
  key: string;
  namespace: string;
  pod: string;
  container: string;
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
      .map((container) => ({ key: `${uid}/${container}`, namespace, pod: podName, container }));
  });
}
