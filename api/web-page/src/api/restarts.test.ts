import { expect, test } from "vitest";
import { sample } from "./samples";
import { statusAt } from "./status";

const NOW = Date.parse("2026-12-01T12:00:00Z");
const ago = (seconds: number) => new Date(NOW - seconds * 1000).toISOString();

/** A ready pod. Its container has run for some seconds, after a run that lasted for some. */
function status(runs: number, lasted: number, end: object = { exitCode: 137, reason: "OOMKilled" }, restartCount = 3) {
  const lastState = { terminated: { ...end, startedAt: ago(runs + lasted), finishedAt: ago(runs) } };
  const containerStatuses = [{ name: "app", ready: true, restartCount, state: { running: { startedAt: ago(runs) } }, lastState }];
  const conditions = [{ type: "Ready", status: "True" }];
  return statusAt(sample("Pod", "a", { status: { phase: "Running", conditions, containerStatuses } }), NOW);
}

test("a pod that is ready between its crashes is failing", () => {
  expect(status(39, 40)).toEqual({
    text: "Running, restarted",
    tone: "bad",
    why: "The container app ran out of memory, after 3 restarts.",
    since: ago(39),
  });
});

test.each([
  [1, 60],
  [40, 80],
  [86_400, 600],
])("after a run of %d s, a pod is healthy again when it has lasted %d s", (lasted, needed) => {
  expect([status(needed - 1, lasted)?.tone, status(needed, lasted)?.tone]).toEqual(["bad", "good"]);
});

test("neither a reboot nor a single end without an error is a crash", () => {
  expect(status(1, 40, { exitCode: 255, reason: "Unknown" })?.tone).toBe("good");
  expect(status(1, 40, { exitCode: 0 }, 1)?.tone).toBe("good");
  expect(status(1, 40, { exitCode: 0 }, 2)?.tone).toBe("bad");
});
