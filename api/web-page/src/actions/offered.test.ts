import { expect, test } from "vitest";
import type { Kind } from "../api/discovery";
import type { KubeObject } from "../api/objects";
import type { Cluster } from "../shell/context";
import { offered } from "./offered";

const kind = (group: string, resource: string, ...subresources: string[]) =>
  ({ group, resource, subresources, verbs: ["patch", "delete"] }) as Kind;
const deployments = kind("apps", "deployments", "scale");
const nodes = kind("", "nodes");

function names(of: Kind, changes: Partial<Cluster> = {}, spec = {}) {
  const object = { metadata: { uid: "1" }, spec } as KubeObject;
  return offered({ kinds: [kind("", "pods")], moment: null, can: () => true, ...changes }, { kind: of, object });
}

test("each kind has its actions", () => {
  expect(names(deployments)).toEqual(["Scale", "Restart", "Delete"]);
  expect(names(kind("example.com", "shows", "scale"))).toEqual(["Scale", "Delete"]);
  expect(names(deployments, {}, { paused: true })).toEqual(["Scale", "Restart", "Resume", "Delete"]);
  expect(names(nodes)).toEqual(["Cordon", "Drain", "Delete"]);
  expect(names(nodes, {}, { unschedulable: true })).toEqual(["Uncordon", "Drain", "Delete"]);
});

test("an action needs its right, and the present", () => {
  expect(names(deployments, { can: (_verb, _kind, _namespace, part) => part === "scale" })).toEqual(["Scale"]);
  expect(names(nodes, { can: (_verb, _kind, _namespace, part) => part !== "eviction" })).toEqual(["Cordon", "Delete"]);
  expect(names(deployments, { can: () => false })).toEqual([]);
  expect(names(deployments, { moment: new Date(0) })).toEqual([]);
});
