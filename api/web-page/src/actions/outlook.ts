import { kindByName } from "../api/discovery";
import type { KubeObject, ObjectProps, Spec } from "../api/objects";

/** What a dialog says about an action, and whether the action would have its effect. */
export interface Outlook {
  isPossible: boolean;
  text: string;
}

const impossible = (text: string): Outlook => ({ isPossible: false, text });

/** A restart only changes the template, so the workload's strategy decides which pods are replaced. */
export function restartOutlook({ paused, replicas = 1, updateStrategy }: Spec = {}): Outlook {
  if (paused) return impossible("Its rollout is paused. Resume it first.");
  if (updateStrategy?.type === "OnDelete") {
    return impossible("Its update strategy is OnDelete, so a restart would replace no pod. Delete its pods instead.");
  }
  const partition = updateStrategy?.rollingUpdate?.partition ?? 0;
  if (partition === 0) return { isPossible: true, text: "New pods replace all of its pods, by its update strategy." };
  if (partition >= replicas) {
    return impossible(`Its partition of ${partition} holds back all of its pods, so a restart would replace none.`);
  }
  return {
    isPossible: true,
    text: `New pods replace only ${replicas - partition} of its ${replicas} pods, because of its partition.`,
  };
}

/** The autoscaler of an object, among those of its namespace. */
export function autoscalerOf({ kind, object }: ObjectProps, autoscalers: KubeObject[]): KubeObject | undefined {
  return autoscalers.find(({ spec }) => {
    const target = spec?.scaleTargetRef;
    return target?.name === object.metadata.name && kindByName([kind], target.kind, target.apiVersion) !== undefined;
  });
}

export function scaleOutlook(wanted: number, autoscaler: KubeObject | undefined): Outlook {
  if (autoscaler === undefined) return { isPossible: true, text: "" };
  const { minReplicas = 1, maxReplicas = Number.POSITIVE_INFINITY } = autoscaler.spec ?? {};
  const name = `HorizontalPodAutoscaler ${autoscaler.metadata.name}`;
  if (wanted === 0 && minReplicas > 0) return { isPossible: true, text: `${name} does nothing while there are no replicas.` };
  const range = `${name} keeps the number between ${minReplicas} and ${maxReplicas}`;
  if (wanted < minReplicas || wanted > maxReplicas)
    return impossible(`${range}, and would set it back. Change the autoscaler instead.`);
  return { isPossible: true, text: `${range}, and may change it again at any time.` };
}
