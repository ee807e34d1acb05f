import { expect, test } from "vitest";
import { parseMoment } from "./typed-moment";

const WEDNESDAY = Date.parse("2026-12-02T10:00:00Z");
const parse = (text: string) => parseMoment(text, WEDNESDAY, "Europe/Berlin");

test.each([
  ["now", "2026-12-02T10:00:00Z"],
  ["90s", "2026-12-02T09:58:30Z"],
  ["1h30m", "2026-12-02T08:30:00Z"],
  ["an hour ago", "2026-12-02T09:00:00Z"],
  ["10:12", "2026-12-02T09:12:00Z"],
  ["6pm", "2026-12-01T17:00:00Z"],
  ["noon", "2026-12-01T11:00:00Z"],
  ["yesterday 18:00", "2026-12-01T17:00:00Z"],
  ["Monday 9:00", "2026-11-30T08:00:00Z"],
  ["wednesday", "2026-12-01T23:00:00Z"],
  ["last wednesday", "2026-11-24T23:00:00Z"],
  ["9:12 UTC", "2026-12-02T09:12:00Z"],
  ["monday 9:00 America/New_York", "2026-11-30T14:00:00Z"],
  ["2026-12-01 18:00", "2026-12-01T17:00:00Z"],
  ["2026-12-01T18:00", "2026-12-01T18:00:00Z"],
  ["2026-12-01", "2026-12-01T00:00:00Z"],
  ["2026-12-01 local", "2026-11-30T23:00:00Z"],
  ["2026-12-01T18:00:00.123Z", "2026-12-01T18:00:00.123Z"],
  ["2026-12-01T18:00-05:30", "2026-12-01T23:30:00Z"],
  ["2026-10-25 2:30", "2026-10-25T00:30:00Z"],
])("%s is %s", (text, meant) => expect(parse(text)).toEqual({ time: Date.parse(meant) }));

test("a number is a revision", () => expect(parse(" 1234 ")).toEqual({ revision: 1234 }));

test.each([
  ["", "is not a revision"],
  ["1M", "is not a revision"],
  ["25:00", "No clock shows"],
  ["13pm", "No clock shows"],
  ["10:00 CST", "no zone"],
  ["2026-02-30", "no day"],
  ["2026-03-29 2:30", "skipped"],
])("%s is refused", (text, why) => expect(() => parse(text)).toThrow(why));
