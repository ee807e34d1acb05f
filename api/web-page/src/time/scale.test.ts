import { expect, test } from "vitest";
import { joined, type Mark, neighbour } from "./marks";
import { endAround, HOUR, MINUTE, periodOf, SPANS, ticksOf, zoomName, zoomOf } from "./scale";

test("a period stays within the history", () => {
  expect(periodOf(HOUR, null, 0, 5 * HOUR)).toEqual({ from: 4 * HOUR, to: 5 * HOUR });
  expect(periodOf(HOUR, null, 0, 5 * MINUTE)).toEqual({ from: 0, to: 5 * MINUTE });
  expect(periodOf(HOUR, endAround(MINUTE, HOUR, 5 * HOUR), 0, 5 * HOUR)).toEqual({ from: 0, to: HOUR });
  expect(endAround(5 * HOUR - MINUTE, HOUR, 5 * HOUR)).toBeNull();
});

test("ticks are round on the local clock", () => {
  expect(ticksOf({ from: 0, to: 3 * HOUR }, 3, 5.5 * HOUR)).toEqual([0.5 * HOUR, 1.5 * HOUR, 2.5 * HOUR]);
});

function mark(type: Mark["type"], second: number): Mark {
  const at = new Date(second * 1000).toISOString();
  return { type, count: 2, revision: second, at, user: "", text: "", resource: "pods", namespace: "", name: "" };
}

test("close marks of a type become the last of them", () => {
  const marks = joined([mark("failure", 12), mark("failure", 3), mark("node", 4), mark("failure", 7)], 10_000);
  expect(marks.map(({ type, revision, count }) => `${type} ${revision} ${count}`)).toEqual([
    "node 4 2",
    "failure 7 4",
    "failure 12 2",
  ]);
  expect(neighbour(marks, 7000, 1)?.revision).toBe(12);
  expect(neighbour(marks, 7000, -1)?.revision).toBe(4);
});

test("each zoom comes back from a link, and a wrong one is the default", () => {
  expect(SPANS.map(zoomName)).toEqual(["1min", "5min", "15min", "", "6h", "1d", "7d"]);
  expect(SPANS.map(zoomName).map(zoomOf)).toEqual(SPANS);
  expect([undefined, "2min"].map(zoomOf)).toEqual([zoomOf(""), zoomOf("")]);
});
