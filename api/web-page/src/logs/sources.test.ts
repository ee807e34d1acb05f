import { expect, test } from "vitest";
import type { ContainerStatus, KubeObject } from "../api/objects";
import { firstContainer, sourcesOf } from "./sources";

const pod = (name: string, year: number, ...containerStatuses: ContainerStatus[]): KubeObject => ({
  kind: "Pod",
  metadata: { name, uid: name, resourceVersion: "1", creationTimestamp: `${year}-01-01T00:00:00Z` },
  spec: { containers: [{ name: "main" }, { name: "side" }] },
  status: { containerStatuses },
});

const pods = [
  pod("old", 2024, { name: "main", state: { running: {} } }, { name: "side", state: { terminated: {} } }),
  pod("crashing", 2025, { name: "main", state: { waiting: {} }, lastState: { terminated: {} } }),
  pod("pending", 2026),
];
const keys = (name: string, previous: boolean) => sourcesOf(pods, name, previous).map(({ key }) => key);

test("only containers that have run have a log", () => {
  expect(keys("", false)).toEqual(["crashing/main", "old/main", "old/side"]);
  expect(keys("side", false)).toEqual(["old/side"]);
  expect(keys("", true)).toEqual(["crashing/main"]);
});

test("a pod's log opens on the init container that holds it up", () => {
  const first = (migrate: Omit<ContainerStatus, "name">, main: Omit<ContainerStatus, "name"> = { state: { waiting: {} } }) =>
    firstContainer({
      ...pod("app", 2026),
      spec: { containers: [{ name: "main" }], initContainers: [{ name: "fetch" }, { name: "migrate" }] },
      status: {
        containerStatuses: [{ name: "main", ...main }],
        initContainerStatuses: [
          { name: "fetch", state: { terminated: { exitCode: 0 } } },
          { name: "migrate", ...migrate },
        ],
      },
    });
  expect(first({ state: { waiting: {} }, lastState: { terminated: { exitCode: 1 } } })).toBe("migrate");
  expect(first({ state: { terminated: { exitCode: 1 } } })).toBe("migrate");
  expect(first({ state: { running: {} } })).toBe("migrate");
  expect(first({ state: { terminated: { exitCode: 0 } } })).toBe("main");
  expect(first({ state: { terminated: { exitCode: 0 } } }, { state: { running: {} } })).toBe("main");
});
