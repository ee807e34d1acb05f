import { expect, test } from "vitest";
import { Refusal } from "../api/api";
import { bounds, refusalText } from "./period";

test("a period that ends now does not depend on the browser's clock", () => {
  expect(bounds(1500, null)).toEqual({ since: "2s" });
  expect(bounds(1000, 3000)).toEqual({ since: "1970-01-01T00:00:02.000Z", until: "1970-01-01T00:00:03.000Z" });
});

test("a missing right is told from a missing object", () => {
  const told = (code: number, message: string) => refusalText(new Refusal(code, message), "logs");
  expect(told(404, 'pods "a" not found')).toBe('pods "a" not found');
  expect(told(403, "no role")).toBe("You may not read the kept logs: no role");
});
