import { expect, test } from "vitest";
import type { Kind } from "../api/discovery";
import type { KubeObject, Spec } from "../api/objects";
import { autoscalerOf, restartOutlook, scaleOutlook } from "./outlook";

const object = (name: string, spec: Spec = {}): KubeObject => ({
  kind: "",
  metadata: { name, uid: "", resourceVersion: "" },
  spec,
});

test("a restart that would replace no pod is not possible", () => {
  const partitioned = (partition: number) => ({ replicas: 3, updateStrategy: { rollingUpdate: { partition } } });
  const specs = [{}, { paused: true }, { updateStrategy: { type: "OnDelete" } }, partitioned(3), partitioned(2)];
  expect(specs.map((spec) => restartOutlook(spec).isPossible)).toEqual([true, false, false, false, true]);
  expect(restartOutlook(partitioned(2)).text).toContain("only 1 of its 3 pods");
});

test("a number outside of an autoscaler's range is not possible, except for none", () => {
  const autoscaler = object("auto", { minReplicas: 2, maxReplicas: 4 });
  expect([0, 1, 2, 4, 5].filter((wanted) => scaleOutlook(wanted, autoscaler).isPossible)).toEqual([0, 2, 4]);
  expect(scaleOutlook(3, autoscaler).text).toContain("may change it again");
  expect(scaleOutlook(5, undefined)).toEqual({ isPossible: true, text: "" });
});

test("an autoscaler belongs to the object of its group, kind and name", () => {
  const target = (apiVersion: string, kind: string, name: string) =>
    object("auto", { scaleTargetRef: { apiVersion, kind, name } });
  const own = target("apps/v1", "Deployment", "web");
  const others = [
    target("a.io/v1", "Deployment", "web"),
    target("apps/v1", "StatefulSet", "web"),
    target("apps/v1", "Deployment", "db"),
  ];
  const web = { kind: { group: "apps", kind: "Deployment" } as Kind, object: object("web") };
  expect(autoscalerOf(web, [...others, own])).toBe(own);
});
