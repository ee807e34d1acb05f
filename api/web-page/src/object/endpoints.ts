import { type KubeObject, order } from "../api/objects";

/** What a Service leads to. */
export interface Endpoint {
  pod: string | undefined;
  addresses: string[];
  ready: boolean;
}

/** The label that names an EndpointSlice's Service. */
export const SERVICE_NAME = "kubernetes.io/service-name";

/** The endpoints of a Service's slices, sorted by name. A pod with several addresses is one endpoint. */
export function endpoints(slices: KubeObject[]): Endpoint[] {
  const all = slices.flatMap((slice) => slice.endpoints ?? []);
  const groups = Map.groupBy(all, ({ addresses, targetRef }) => targetRef?.name ?? addresses[0] ?? "");
  return [...groups]
    .sort(([a], [b]) => order(a, b))
    .map(([, group]) => ({
      pod: group.at(-1)?.targetRef?.name,
      addresses: [...new Set(group.flatMap(({ addresses }) => addresses))],
      // As for Kubernetes' clients, an unknown state means ready.
      ready: group.at(-1)?.conditions?.ready ?? true,
    }));
}
