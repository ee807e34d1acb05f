import { expect, test } from "vitest";
import { isFuture, timeIn } from "./use-moment";

test("a revision is no year", () => {
  expect(["4711", "10m", "", "2026-12-01T17:50:00Z"].map(timeIn)).toEqual([null, null, null, new Date("2026-12-01T17:50:00Z")]);
});

test("a time is in the future only by the clocks of both the server and the browser", () => {
  const [earlier, asked] = [new Date("2026-12-01T17:49:00Z"), new Date("2026-12-01T17:50:00Z")];
  expect(isFuture(asked, earlier, earlier.getTime())).toBe(true);
  expect(isFuture(asked, asked, earlier.getTime())).toBe(false);
  expect(isFuture(asked, earlier, asked.getTime())).toBe(false);
});
