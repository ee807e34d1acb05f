import { order } from "../api/objects";

/** A scalar that is written without quotes as it was read, such as a number of 64 bits, which JavaScript cannot hold. */
export class Verbatim {
  constructor(readonly text: string) {}
}

/** Parses JSON without changing its numbers. */
export function parseExactly(json: string): Record<string, unknown> {
  return JSON.parse(json, (_key, value, context?: { source?: string }) =>
    typeof value === "number" && context?.source && context.source !== String(value) ? new Verbatim(context.source) : value,
  );
}

const WORD = String.raw`[\w./@+=()%-]+(?::[\w./@+=()%-]+)*`;
/** Texts that need no quotes. Those that begin with a digit could be numbers or dates. */
const PLAIN = new RegExp(`^(?=[A-Za-z_/])${WORD}(?: ${WORD})*$`);
/** Older parsers read some of these as true or false. */
const RESERVED = /^(?:y|n|yes|no|on|off|true|false|null)$/i;
/** Several lines that YAML keeps as they are, and at most one line break at the end. */
const LINES = /^(?=\S)(?=.*\n)[\t\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd\u{10000}-\u{10ffff}]*(?<!\n\n)$/su;
/** What JSON allows in a text, and YAML does not. */
const UNSAFE = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;

const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;

/** Whether a word without quotes is this text, and no number, flag or date. */
export const isPlain = (text: string) => PLAIN.test(text) && !RESERVED.test(text);

const word = (text: string) => (isPlain(text) ? text : JSON.stringify(text).replace(UNSAFE, escaped));

function block(text: string, indent: string): string {
  const whole = text.endsWith("\n");
  const lines = (whole ? text.slice(0, -1) : text).split("\n").map((line) => (line === "" ? "" : indent + line));
  return ` ${whole ? "|" : "|-"}\n${lines.join("\n")}`;
}

/** What follows a colon or a hyphen. */
function after(value: unknown, indent: string): string {
  if (typeof value === "string") return LINES.test(value) ? block(value, indent) : ` ${word(value)}`;
  if (value instanceof Verbatim) return ` ${value.text}`;
  if (value === null || typeof value !== "object") return ` ${JSON.stringify(value)}`;
  const parts = Array.isArray(value)
    ? value.map((item) => `-${after(item, `${indent}  `).replace(/^\n */, " ")}`)
    : Object.entries(value)
        .filter(([, item]) => item !== undefined)
        .map(([key, item]) => `${word(key)}:${after(item, `${indent}  `)}`);
  if (parts.length === 0) return Array.isArray(value) ? " []" : " {}";
  return parts.map((part) => `\n${indent}${part}`).join("");
}

/** An object as YAML. */
export function toYaml(object: unknown): string {
  return `${after(object, "").trimStart()}\n`;
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (value === null || typeof value !== "object" || value instanceof Verbatim) return value;
  const entries = Object.entries(value).sort(([a], [b]) => order(a, b));
  return Object.fromEntries(entries.map(([key, item]) => [key, sorted(item)]));
}

/**
 * An object of the API as YAML, without the owners of its fields. The server keeps them when an update has none. The keys are
 * sorted as kubectl sorts them: the server's order differs between versions, which would look like changes.
 */
export function withoutOwners(object: { metadata?: unknown }): string {
  return toYaml(sorted({ ...object, metadata: { ...(object.metadata as object), managedFields: undefined } }) as object);
}
