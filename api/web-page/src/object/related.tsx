import { kindByKey, kindKey } from "../api/discovery";
import type { KubeObject, ObjectProps } from "../api/objects";
import { statusAt } from "../api/status";
import { useList } from "../api/use-list";
import { useCluster } from "../shell/context";
import { href, listPath } from "../shell/route";
import { Age, Badge, Card, Empty } from "../ui";
import { useClock } from "../ui/age";
import { ObjectLink, type Reference } from "../ui/object-link";
import { Some } from "../ui/some";
import { endpoints, SERVICE_NAME } from "./endpoints";
import { byUrgency } from "./tree";
import { podSpecOf, selectorOf, uses } from "./uses";

function References({ title, references }: { title: string; references: Reference[] }) {
  if (references.length === 0) return null;
  return (
    <Card title={title}>
      <Some items={references} first={10}>
        {(to) => (
          <li key={`${to.kind}/${to.name}`} class="entry-head">
            <span class="muted">{to.kind}</span> <ObjectLink to={to} />
          </li>
        )}
      </Some>
    </Card>
  );
}

export const Uses = ({ object }: ObjectProps) => <References title="Uses" references={uses(object)} />;

/** The kind among which the users of a kind are. */
const USERS: Record<string, string> = {
  configmaps: "pods",
  secrets: "pods",
  persistentvolumeclaims: "pods",
  serviceaccounts: "pods",
  services: "ingresses.networking.k8s.io",
};

/** What names an object; for a pod or a workload, the Services that lead to it. */
export function UsedBy({ kind, object }: ObjectProps) {
  const { kinds } = useCluster();
  const { name, namespace } = object.metadata;
  const hasPods = podSpecOf(object) !== undefined;
  const { objects } = useList(kindByKey(kinds, hasPods ? "services" : (USERS[kindKey(kind)] ?? "")), { namespace });
  const labels = (object.spec?.template ?? object).metadata?.labels;
  const isUser = (other: KubeObject) =>
    hasPods ? selectorOf(other)(labels) : uses(other).some((used) => used.kind === kind.kind && used.name === name);
  const references = objects.filter(isUser).map(({ kind, metadata }) => ({ kind, namespace, name: metadata.name }));
  return <References title="Used by" references={references} />;
}

export function Endpoints({ object }: { object: KubeObject }) {
  const { kinds } = useCluster();
  const { name, namespace } = object.metadata;
  const slices = useList(kindByKey(kinds, "endpointslices.discovery.k8s.io"), {
    namespace,
    labelSelector: `${SERVICE_NAME}=${name}`,
  });
  if (!slices.loaded || slices.forbidden || object.spec?.externalName) return null;
  const all = endpoints(slices.objects);
  return (
    <Card
      title="Endpoints"
      aside={<span class="muted">{`${all.filter(({ ready }) => ready).length} of ${all.length} ready`}</span>}
    >
      {all.length === 0 && <Empty>The Service leads nowhere: it has no endpoints.</Empty>}
      <Some items={all} first={20}>
        {({ pod, addresses, ready }) => (
          <li key={pod ?? addresses[0]} class="entry-head">
            {pod && <ObjectLink to={{ kind: "Pod", namespace, name: pod }} />}
            <Badge tone={ready ? "good" : "bad"}>{ready ? "ready" : "not ready"}</Badge>
            <span class="entry-end mono">{addresses.join(", ")}</span>
          </li>
        )}
      </Some>
    </Card>
  );
}

export function PodsOfNode({ object }: { object: KubeObject }) {
  const { kinds, namespace } = useCluster();
  const now = useClock(5000);
  const fields = `spec.nodeName=${object.metadata.name}`;
  const pods = useList(kindByKey(kinds, "pods"), { namespace, fieldSelector: fields });
  if (!pods.loaded || pods.forbidden) return null;
  return (
    <Card
      title={namespace ? `Pods in ${namespace}` : "Pods"}
      aside={<a href={href({ path: listPath("pods"), fields })}>As a table</a>}
    >
      {pods.objects.length === 0 && <Empty>No pods.</Empty>}
      <Some items={byUrgency(pods.objects, now)} first={15}>
        {(pod) => (
          <li key={pod.metadata.uid} class="entry-head">
            <ObjectLink to={{ kind: "Pod", ...pod.metadata }} />
            <Badge tone={statusAt(pod, now)?.tone ?? "unknown"}>{statusAt(pod, now)?.text}</Badge>
            <span class="entry-end">
              <span>{pod.metadata.namespace}</span>
              <Age time={pod.metadata.creationTimestamp} />
            </span>
          </li>
        )}
      </Some>
    </Card>
  );
}
