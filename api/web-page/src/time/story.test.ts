import { expect, test } from "vitest";
import type { Change } from "./journal";
import { bursts, changesOnlyManagers, runs, summary } from "./story";
import { undoCommand, undoOfBurst } from "./undo-call";

function change(revision: number, user: string, second: number, namespace = "shop"): Change {
  const at = new Date(second * 1000).toISOString();
  return { revision, user, at, origin: "person", resource: "deployments.apps", namespace, name: "web", facts: [] };
}

test("a summary has the facts, or else the fields", () => {
  expect(summary({ facts: ["updated", "replicas 1 → 3"], patch: { spec: { replicas: 3 } } })).toBe("replicas 1 → 3");
  const patch = { metadata: { generation: 2, labels: { a: null } }, spec: { paused: true, ports: [{}] } };
  expect(summary({ facts: ["updated"], patch })).toBe("metadata.labels.a removed, spec.paused = true, spec.ports");
  expect(summary({ facts: [], patch: { spec: { containers: [{ image: "web:2" }] } } })).toBe("spec.containers (web:2)");
});

test("what a user did in one go is undone in one go", () => {
  const changes = [
    change(9, "bob", 61),
    change(8, "ann", 60),
    change(6, "ann", 59),
    change(4, "o'x y", 9),
    change(3, "o'x y", 9, "a"),
  ];
  expect(bursts(changes).map(undoOfBurst).map(undoCommand)).toEqual([
    "troupe undo deployments.apps/web -n shop --since 9 --until 9",
    "troupe undo -n shop --user ann --since 6 --until 8",
    "troupe undo --user 'o'\\''x y' --since 3 --until 4",
  ]);
  expect(bursts([change(2, "ann", 60), change(1, "ann", 10)])).toHaveLength(2);
});

test("the changes of controllers between those of people form a run", () => {
  const derived = (revision: number): Change => ({ ...change(revision, "system:scheduler", 0), origin: "controller" });
  const changes = [derived(5), derived(4), change(3, "ann", 0), change(2, "ann", 0), derived(1)];
  expect(runs(changes).map((run) => run.map(({ revision }) => revision))).toEqual([[5, 4], [3], [2], [1]]);
});

test("a write of the managers alone is told from all others", () => {
  const isHidden = (patch: Record<string, unknown>, facts = ["updated"]) => changesOnlyManagers({ facts, patch });
  const metadata = { managedFields: [], resourceVersion: "7" };
  expect(isHidden({ metadata })).toBe(true);
  expect(isHidden({ metadata, spec: { securityContext: {} } })).toBe(false);
  expect(isHidden({ metadata: { ...metadata, labels: null } })).toBe(false);
  expect(isHidden({ metadata }, ["deleted"])).toBe(false);
  expect(changesOnlyManagers({ facts: ["updated"] })).toBe(false);
});
