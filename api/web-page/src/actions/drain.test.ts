import { afterEach, expect, test, vi } from "vitest";
import { Api } from "../api/api";
import { withoutWaiting } from "../api/fake-time";
import type { KubeObject } from "../api/objects";
import { drain, type Ending, fateOf } from "./drain";

afterEach(() => vi.unstubAllGlobals());

function pod(name: string, owner: string, rest: object = {}): KubeObject {
  const ownerReferences = owner ? [{ apiVersion: "apps/v1", kind: owner, name: "o", uid: "o", controller: true }] : [];
  return {
    kind: "Pod",
    metadata: { name, namespace: "shop", uid: `uid-${name}`, resourceVersion: "1", ownerReferences },
    ...rest,
  };
}

test("pods of DaemonSets stay, and those without a controller or with data are losses", () => {
  const pods = [
    pod("a", "ReplicaSet"),
    pod("b", "DaemonSet"),
    pod("c", ""),
    pod("d", "ReplicaSet", { spec: { volumes: [{ name: "v", emptyDir: {} }] } }),
    pod("e", "", { status: { phase: "Succeeded" } }),
  ];
  const fates = pods.map(fateOf).map(({ stays, isLoss }) => (stays ? "stays" : isLoss ? "loss" : "goes"));
  expect(fates).toEqual(["goes", "stays", "loss", "loss", "goes"]);
});

/** Drains a node whose lists are these, one for each round; null is a lost connection. A budget refuses `db` once. */
async function drained(lists: (KubeObject[] | null)[], acceptedLosses: string[] = [], cordonedRounds = Number.POSITIVE_INFINITY) {
  const end = new AbortController();
  let rounds = 0;
  const evicted: string[] = [];
  const reports = new Set<string>();
  vi.stubGlobal("fetch", async (path: string, { body }: RequestInit) => {
    if (path === "/api/v1/nodes/node") return Response.json({ spec: { unschedulable: ++rounds <= cordonedRounds } });
    if (typeof body === "string") {
      const { uid } = JSON.parse(body).deleteOptions.preconditions;
      const isBlocked = uid === "uid-db" && !evicted.includes(uid);
      evicted.push(uid);
      if (uid === "uid-unknown") return Response.json({ message: "not found" }, { status: 404 });
      return Response.json({ message: "budget" }, { status: isBlocked ? 429 : 201 });
    }
    if (lists.length === 0) end.abort();
    const items = lists.shift();
    if (!items) throw new TypeError("network");
    return Response.json({ items });
  });
  let ending: Ending | undefined;
  await withoutWaiting(async () => {
    ending = await drain(new Api(""), "node", acceptedLosses, end.signal, (all, problem) =>
      reports.add(problem || all.map(({ pod, state }) => `${pod.metadata.name} ${state}`).join(", ")),
    );
  });
  return { ending: ending?.type, evicted, reports: [...reports] };
}

test("a drain waits for budgets, outlasts a lost connection, and ends when the first pods are gone", async () => {
  const [web, db, agent] = [pod("web", "ReplicaSet"), pod("db", "StatefulSet"), pod("agent", "DaemonSet")];
  const stopping = { ...db, metadata: { ...db.metadata, deletionTimestamp: "2026-01-01T00:00:00Z" } };
  expect(await drained([[web, db, agent], null, [db, agent], [stopping, agent], [agent]])).toEqual({
    ending: "drained",
    evicted: ["uid-web", "uid-db", "uid-db"],
    reports: [
      "web Waiting, db Waiting",
      "web Stopping, db Waiting",
      "web Stopping, db Blocked",
      "no connection to the cluster",
      "web Gone, db Blocked",
      "web Gone, db Stopping",
      "web Gone, db Gone",
    ],
  });
});

test("a pod whose eviction is not found is gone only when the list says so", async () => {
  const unknown = pod("unknown", "ReplicaSet");
  expect((await drained([[unknown], [unknown]])).reports).toEqual(["unknown Waiting"]);
  expect(await drained([[unknown], []])).toMatchObject({ ending: "drained", reports: ["unknown Waiting", "unknown Gone"] });
});

test("a loss that the user has not accepted is not evicted", async () => {
  expect(await drained([[pod("bare", "")]])).toEqual({
    ending: "stopped",
    evicted: [],
    reports: ["bare Waiting", "bare Refused"],
  });
});

test("the consent to one loss does not cover another", async () => {
  expect((await drained([[pod("seen", ""), pod("later", "")]], ["uid-seen"])).evicted).toEqual(["uid-seen"]);
});

test("a drain stops when somebody uncordons the node, also in its last round", async () => {
  const db = pod("db", "StatefulSet");
  expect(await drained([[db], [db], []], [], 1)).toMatchObject({ ending: "uncordoned", evicted: ["uid-db"] });
  expect((await drained([[db], []], [], 1)).ending).toBe("uncordoned");
});

test("a pod that came later is left alone, and the node is not called drained", async () => {
  const lists = [[pod("web", "ReplicaSet")], [pod("later", "ReplicaSet")]];
  expect(await drained(lists)).toMatchObject({ ending: "refilled", evicted: ["uid-web"] });
});
