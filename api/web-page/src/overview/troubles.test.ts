import { expect, test } from "vitest";
import type { KubeObject } from "../api/objects";
import { sample } from "../api/samples";
import { byCause, troubles } from "./troubles";

const NOW = Date.parse("2026-12-01T12:00:00Z");
const ago = (seconds: number) => new Date(NOW - seconds * 1000).toISOString();

function pod(name: string, age: number, status: KubeObject["status"]): KubeObject {
  const ownerReferences = [{ apiVersion: "apps/v1", kind: "ReplicaSet", name: "web-abc", uid: "", controller: true }];
  const metadata = { creationTimestamp: ago(age), labels: { "pod-template-hash": "abc" }, ownerReferences };
  return sample("Pod", name, { metadata, spec: { nodeName: "n1" }, status });
}
const waiting = (reason: string, message?: string) => ({
  phase: "Pending",
  containerStatuses: [{ name: "app", state: { waiting: { reason, message } } }],
});
const web = (readyReplicas: number) =>
  sample("Deployment", "web", { metadata: { creationTimestamp: ago(900) }, spec: { replicas: 2 }, status: { readyReplicas } });
const told = (pods: KubeObject[], others: KubeObject[], events: KubeObject[] = []) =>
  troubles(pods, others, events, NOW).map(
    ({ subject, tone, pods, why }) => `${subject.kind} ${subject.name} ${tone} ${pods.length} ${why}`,
  );

test("the pods of a workload are one trouble, with the cause of the worst", () => {
  const pods = [pod("a", 60, waiting("ContainerCreating")), pod("b", 5, waiting("ErrImagePull", "no such image"))];
  expect(told(pods, [web(1)])).toEqual(["Deployment web bad 2 no such image"]);
});

test("a start is no trouble until it takes long, and then its last warning explains it", () => {
  expect(told([pod("a", 5, waiting("ContainerCreating"))], [web(1)])).toEqual([]);
  const warning = (message: string, age: number) =>
    sample("Event", message, { message, lastTimestamp: ago(age), involvedObject: { uid: "uid-a" } });
  const events = [warning("no volume", 1), warning("earlier", 9)];
  expect(told([pod("a", 60, waiting("ContainerCreating"))], [web(1)], events)).toEqual(["Deployment web busy 1 no volume"]);
});

test("a failed pod that was replaced is no trouble", () => {
  expect(told([pod("a", 60, { phase: "Failed", reason: "Evicted" })], [web(2)])).toEqual([]);
});

test("a lost node comes first, and explains its pods", () => {
  const node = sample("Node", "n1", { status: { conditions: [{ type: "Ready", status: "Unknown", message: "silent" }] } });
  expect(told([pod("a", 60, { phase: "Running" })], [web(0), node])).toEqual([
    "Node n1 bad 0 silent",
    "Deployment web bad 1 Its node n1 is not ready.",
  ]);
  expect(told([pod("a", 60, { phase: "Running" })], [web(2), node])).toEqual(["Node n1 bad 0 silent"]);
});

test("an unfinished Job whose pods all fail is a trouble, and so is a failed volume", () => {
  const job = sample("Job", "load", { status: { failed: 2 } });
  const volume = sample("PersistentVolume", "disk", { status: { phase: "Failed", message: "cannot be deleted" } });
  expect(told([], [job, volume])).toEqual([
    "Job load bad 0 2 pods have failed, and none has succeeded.",
    "PersistentVolume disk bad 0 cannot be deleted",
  ]);
});

test("a lost node explains only its own pods, and hides no crash", () => {
  const node = sample("Node", "n1", { status: { conditions: [{ type: "Ready", status: "Unknown" }] } });
  const state = { waiting: { reason: "CrashLoopBackOff" } };
  const crashing = { phase: "Running", containerStatuses: [{ name: "app", state, lastState: { terminated: { exitCode: 1 } } }] };
  const pods = ["n1", "n2", "n3"].map((nodeName) => ({ ...pod(`on-${nodeName}`, 60, crashing), spec: { nodeName } }));
  const [, trouble] = troubles(pods, [web(0), node], [], NOW);
  expect(trouble?.why).toBe("The container app ended with exit code 1.");
  expect(byCause(trouble?.pods ?? []).map((group) => [group.length, group[0]?.status.why])).toEqual([
    [2, "The container app ended with exit code 1."],
    [1, "Its node n1 is not ready. Its last report: The container app ended with exit code 1."],
  ]);
});

test("a workload whose pods are all ready between their crashes is a trouble", () => {
  const lastState = { terminated: { exitCode: 1, startedAt: ago(45), finishedAt: ago(5) } };
  const containerStatuses = [{ name: "app", restartCount: 1, state: { running: { startedAt: ago(5) } }, lastState }];
  const ready = pod("a", 60, { phase: "Running", containerStatuses, conditions: [{ type: "Ready", status: "True" }] });
  expect(told([ready], [web(2)])).toEqual(["Deployment web bad 1 The container app ended with exit code 1, after 1 restart."]);
});
