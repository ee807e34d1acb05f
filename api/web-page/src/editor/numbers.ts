import { visit } from "yaml";
import { Refusal } from "../api/api";
import type { Draft } from "./drafts";
import { parseLeniently } from "./tree";

const NUMBER = /-?\d[\d.]*(?:e[+-]?\d+)?/gi;

function significantDigits(number: string): string {
  const digits = number.replace(/e.*/i, "").replace(/\D/g, "");
  return /[1-9](?:\d*[1-9])?/.exec(digits)?.[0] ?? "";
}

/** In YAML, the server reads integers of 64 bits exactly, and all other numbers as doubles. From JSON it keeps every digit. */
function isRounded(number: string): boolean {
  if (/^-?\d{1,20}$/.test(number) && BigInt(number) >= -(2n ** 63n) && BigInt(number) < 2n ** 64n) return false;
  return significantDigits(number) !== significantDigits(String(Number(number)));
}

/** @throws Refusal if the text still has a number of the stored object that a save would round */
export function refuseRoundedNumbers({ base, text }: Draft): void {
  // These may also be parts of texts, but most objects have none, and need not be parsed.
  const suspects = new Set(base.match(NUMBER)?.filter(isRounded));
  if (suspects.size === 0) return;
  visit(parseLeniently(text), {
    Scalar(_key, { type, value }) {
      if (type !== "PLAIN" || !suspects.has(String(value))) return;
      throw new Refusal(400, `The server would round the number ${value} in YAML. Change this object with kubectl patch.`);
    },
  });
}
