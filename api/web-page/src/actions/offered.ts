import { type Kind, kindByKey, kindKey } from "../api/discovery";
import type { ObjectProps } from "../api/objects";
import type { Cluster } from "../shell/context";

export type ActionName = "Scale" | "Restart" | "Resume" | "Cordon" | "Uncordon" | "Drain" | "Delete";

const RESTARTABLE = ["deployments.apps", "statefulsets.apps", "daemonsets.apps"];

/** The actions that an object has, and that the user may take now. */
export function offered({ kinds, moment, can }: Pick<Cluster, "kinds" | "moment" | "can">, { kind, object }: ObjectProps) {
  const { namespace, uid } = object.metadata;
  if (moment !== null || !uid) return [];
  const may = (verb: string) => kind.verbs.includes(verb) && can(verb, kind, namespace);
  const mayEvict = (pods?: Kind) => pods !== undefined && can("list", pods) && can("create", pods, "", "eviction");
  const mayCordon = kindKey(kind) === "nodes" && may("patch");
  const all: [ActionName, boolean][] = [
    ["Scale", (kind.subresources ?? []).includes("scale") && can("patch", kind, namespace, "scale")],
    ["Restart", RESTARTABLE.includes(kindKey(kind)) && may("patch")],
    ["Resume", kindKey(kind) === "deployments.apps" && object.spec?.paused === true && may("patch")],
    [object.spec?.unschedulable ? "Uncordon" : "Cordon", mayCordon],
    ["Drain", mayCordon && can("get", kind) && mayEvict(kindByKey(kinds, "pods"))],
    ["Delete", may("delete")],
  ];
  return all.filter(([, isOffered]) => isOffered).map(([name]) => name);
}
