import type { ComponentChildren } from "preact";
import { type Kind, kindByKey, kindByName, kindKey, pathOf } from "../api/discovery";
import { byName, coreKind, type KubeObject, type ObjectProps, type Owner } from "../api/objects";
import { statusAt } from "../api/status";
import { useGet } from "../api/use-get";
import { useList } from "../api/use-list";
import { useStatus } from "../overview/failing";
import { useCluster } from "../shell/context";
import { isCustom } from "../shell/groups";
import { Age, Badge, Card } from "../ui";
import { useClock } from "../ui/age";
import { ObjectLink } from "../ui/object-link";
import { Some } from "../ui/some";

/** An object does not say what it owns, so the page looks among the kinds that such an owner makes. */
const OWNED: Record<string, string[]> = {
  "deployments.apps": ["replicasets.apps"],
  "replicasets.apps": ["pods"],
  "statefulsets.apps": ["pods", "persistentvolumeclaims"],
  "daemonsets.apps": ["pods"],
  "cronjobs.batch": ["jobs.batch"],
  "jobs.batch": ["pods"],
  replicationcontrollers: ["pods"],
  services: ["endpointslices.discovery.k8s.io"],
};
const OWNED_BY_CUSTOM = [...Object.keys(OWNED), "pods", "configmaps", "persistentvolumeclaims"];

/** Owners can form a circle. */
const DEEPEST = 5;

const ownedKeys = (kind: Kind) => (isCustom(kind) ? OWNED_BY_CUSTOM : (OWNED[kindKey(kind)] ?? []));

const ownerOf = (object: KubeObject | undefined) => {
  const owners = object?.metadata.ownerReferences;
  return owners?.find(({ controller }) => controller) ?? owners?.[0];
};

/** An object with its status, in one line. */
function ObjectLine({ object, isSelf }: { object: KubeObject; isSelf?: boolean }) {
  const { apiVersion, kind, metadata } = object;
  const status = useStatus(object);
  return (
    <div class="entry-head">
      <span class="muted">{kind}</span>
      {isSelf ? <strong class="object-link">{metadata.name}</strong> : <ObjectLink to={{ apiVersion, kind, ...metadata }} />}
      {status && <Badge tone={status.tone}>{status.text}</Badge>}
      <span class="entry-end wide-only">
        {coreKind(object) === "Pod" && <span>{object.spec?.nodeName}</span>}
        <Age time={metadata.creationTimestamp} />
      </span>
    </div>
  );
}

const URGENCY = ["bad", "busy", "good"];

/** Those that are not well come first, and those that have ended last. */
export function byUrgency(objects: KubeObject[], now: number): KubeObject[] {
  const ranked = objects.map((object) => ({ object, rank: (URGENCY.indexOf(statusAt(object, now)?.tone ?? "") + 4) % 4 }));
  return ranked.sort((a, b) => a.rank - b.rank || byName(a.object, b.object)).map(({ object }) => object);
}

function OwnedOfKind({ kind, owner, depth }: { kind: Kind; owner: KubeObject; depth: number }) {
  const { objects } = useList(kind, { namespace: owner.metadata.namespace });
  const now = useClock(5000);
  const owned = objects.filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid));
  if (owned.length === 0) return null;
  return (
    <Some items={byUrgency(owned, now)} first={10} class="branch">
      {(object) => (
        <li key={object.metadata.uid}>
          <ObjectLine object={object} />
          <Owned kind={kind} object={object} depth={depth + 1} />
        </li>
      )}
    </Some>
  );
}

function Owned({ kind, object, depth }: ObjectProps & { depth: number }) {
  const { kinds } = useCluster();
  const some = depth > DEEPEST ? [] : ownedKeys(kind).flatMap((key) => kindByKey(kinds, key) ?? []);
  return (
    <>
      {some.map((one) => (
        <OwnedOfKind key={kindKey(one)} kind={one} owner={object} depth={depth} />
      ))}
    </>
  );
}

interface Above {
  owner: Owner | undefined;
  namespace: string | undefined;
  depth: number;
  children: ComponentChildren;
}

/** Puts a branch below its owner, and that below its own. */
function Below({ owner, namespace, depth, children }: Above) {
  const { api, kinds, can } = useCluster();
  const kind = owner && kindByName(kinds, owner.kind, owner.apiVersion);
  const path = owner && kind && can("get", kind, namespace) ? pathOf(kind, namespace, owner.name) : "";
  const { value } = useGet<KubeObject>(api, path, { everyMillis: 5000 });
  if (owner === undefined || depth > DEEPEST) return children;
  return (
    <Below owner={ownerOf(value)} namespace={namespace} depth={depth + 1}>
      {value ? (
        <ObjectLine object={value} />
      ) : (
        <div class="entry-head">
          <span class="muted">{owner.kind}</span> <ObjectLink to={{ ...owner, namespace }} />
        </div>
      )}
      <ul class="branch">
        <li>{children}</li>
      </ul>
    </Below>
  );
}

/** An object between its owners and what it owns. */
export function Tree({ kind, object }: ObjectProps) {
  const owner = ownerOf(object);
  if (owner === undefined && ownedKeys(kind).length === 0) return null;
  return (
    <Card title="Owners and owned objects">
      <div class="tree">
        <Below owner={owner} namespace={object.metadata.namespace} depth={0}>
          <ObjectLine object={object} isSelf />
          <Owned kind={kind} object={object} depth={0} />
        </Below>
      </div>
    </Card>
  );
}
