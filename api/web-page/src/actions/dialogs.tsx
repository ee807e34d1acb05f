import { useEffect, useState } from "preact/hooks";
import { kindByKey, kindKey, pathOf } from "../api/discovery";
import { type ObjectProps, title } from "../api/objects";
import { useList } from "../api/use-list";
import { useCluster } from "../shell/context";
import { Confirm } from "./confirm";
import { autoscalerOf, restartOutlook, scaleOutlook } from "./outlook";

export interface DialogProps extends ObjectProps {
  close: (isDone: boolean) => void;
}

const path = ({ kind, object: { metadata } }: ObjectProps) => pathOf(kind, metadata.namespace, metadata.name);
const named = ({ kind, object }: ObjectProps) => `${kind.kind} ${title(object)}`;
const controller = ({ object }: ObjectProps) => object.metadata.ownerReferences?.find((owner) => owner.controller);

export function Scale(props: DialogProps) {
  const { now, kinds } = useCluster();
  const { namespace } = props.object.metadata;
  const autoscalerKind = kindByKey(kinds, "horizontalpodautoscalers.autoscaling");
  const autoscalers = useList(autoscalerKind, { namespace });
  const scale = `${path(props)}/scale`;
  const replicas = props.object.spec?.replicas;
  const [present, setPresent] = useState(typeof replicas === "number" ? replicas : undefined);
  const [typed, setTyped] = useState<string | null>(null);
  // A custom kind may keep the number in any field.
  useEffect(() => {
    now.json<{ spec?: { replicas?: number } }>(scale).then(
      ({ spec }) => setPresent(spec?.replicas ?? 0),
      () => {},
    );
  }, [now, scale]);
  const wanted = typed ?? `${present ?? ""}`;
  const owner = controller(props);
  const act = () => now.patch(scale, { spec: { replicas: Number(wanted) } });
  const outlook = scaleOutlook(Number(wanted), autoscalerOf(props, autoscalers.objects));
  const isUnknown = autoscalers.forbidden || autoscalers.problem !== "";
  const isReady = outlook.isPossible && (autoscalers.loaded || isUnknown || autoscalerKind === undefined);
  return (
    <Confirm title={`Scale ${named(props)}`} verb="Scale" isReady={isReady} act={act} close={props.close}>
      <label>
        Replicas{" "}
        <input type="number" min={0} max={2 ** 31 - 1} required value={wanted} onInput={(e) => setTyped(e.currentTarget.value)} />
      </label>
      <p class="muted">
        {present !== undefined && `It asks for ${present} now. `}
        {wanted === "0" && "All of its pods will stop. "}
        {owner && `${owner.kind} ${owner.name} controls it, and may set the number back. `}
        {isUnknown && "The page cannot read whether an autoscaler will set the number back."}
      </p>
      <p role="status">{outlook.text}</p>
    </Confirm>
  );
}

export function Restart(props: DialogProps) {
  const { now } = useCluster();
  const act = () => {
    const annotations = { "kubectl.kubernetes.io/restartedAt": new Date().toISOString().replace(/\.\d+/, "") };
    return now.patch(path(props), { spec: { template: { metadata: { annotations } } } });
  };
  const outlook = restartOutlook(props.object.spec);
  return (
    <Confirm title={`Restart ${named(props)}?`} verb="Restart" isReady={outlook.isPossible} act={act} close={props.close}>
      <p>{outlook.text}</p>
    </Confirm>
  );
}

export function Resume(props: DialogProps) {
  const { now } = useCluster();
  const act = () => now.patch(path(props), { spec: { paused: null } });
  return (
    <Confirm title={`Resume ${named(props)}?`} verb="Resume" act={act} close={props.close}>
      <p>Its rollout continues, with all changes that were made to its template during the pause.</p>
    </Confirm>
  );
}

export function Cordon(props: DialogProps) {
  const { now } = useCluster();
  const act = () => now.patch(path(props), { spec: { unschedulable: true } });
  return (
    <Confirm title={`Cordon ${named(props)}?`} verb="Cordon" act={act} close={props.close}>
      <p>The node gets no new pods. Those that it has keep running.</p>
    </Confirm>
  );
}

export function Uncordon(props: DialogProps) {
  const { now } = useCluster();
  const act = () => now.patch(path(props), { spec: { unschedulable: null } });
  return (
    <Confirm title={`Uncordon ${named(props)}?`} verb="Uncordon" act={act} close={props.close}>
      <p>The node gets new pods again.</p>
    </Confirm>
  );
}

/** Kinds whose deletion takes much with it. The user has to type the name. */
const GRAVE: Record<string, string> = {
  namespaces: "Everything in the namespace is deleted with it.",
  nodes: "Its pods are deleted with it, without regard to disruption budgets. Drain it first.",
  persistentvolumes: "The data of the volume may be deleted with it.",
  persistentvolumeclaims: "The data of its volume may be deleted with it.",
  "customresourcedefinitions.apiextensions.k8s.io": "All objects of this kind are deleted with it.",
};

export function Delete(props: DialogProps) {
  const { now } = useCluster();
  const { name, uid } = props.object.metadata;
  const [typed, setTyped] = useState("");
  const grave = GRAVE[kindKey(props.kind)];
  const owner = controller(props);
  const body = JSON.stringify({
    apiVersion: "v1",
    kind: "DeleteOptions",
    propagationPolicy: "Background",
    preconditions: { uid },
  });
  const act = () => now.send(path(props), { method: "DELETE", body });
  const isReady = grave === undefined || typed === name;
  return (
    <Confirm title={`Delete ${named(props)}?`} verb="Delete" isDangerous isReady={isReady} act={act} close={props.close}>
      <p>
        {grave ?? "Objects that it owns are deleted with it."}
        {owner && ` ${owner.kind} ${owner.name} controls it, and may create another.`}
      </p>
      {grave && (
        <label>
          Type <b>{name}</b> to confirm{" "}
          <input value={typed} onInput={(event) => setTyped(event.currentTarget.value)} spellcheck={false} autocapitalize="off" />
        </label>
      )}
    </Confirm>
  );
}
