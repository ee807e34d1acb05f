import { order } from "../api/objects";

/** A scalar that is written without quotes as it was read, such as a number of 64 bits, which JavaScript cannot hold. */
export class Verbatim {
  constructor(readonly text: string) {}
}

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi;

/** Parses JSON without changing its numbers. Not all browsers tell a reviver their digits, so each is replaced by an index. */
export function parseExactly(json: string): Record<string, unknown> {
  const numbers: Verbatim[] = [];
  const indexed = json.replace(STRING_OR_NUMBER, (token) =>
    token.startsWith('"') ? token : String(numbers.push(new Verbatim(token)) - 1),
  );
  return JSON.parse(indexed, (_key, value) => (typeof value === "number" ? numbers[value] : value));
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

/** YAML finds the colon of a key only within 1024 characters, unless a question mark announces the key. */
const LONGEST_SIMPLE_KEY = 1000;

function keyText(key: string, indent: string): string {
  const text = word(key);
  return text.length > LONGEST_SIMPLE_KEY ? `? ${text}\n${indent}:` : `${text}:`;
}

const isCollection = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !(value instanceof Verbatim);

const fieldsOf = (map: object) => Object.entries(map).filter(([, item]) => item !== undefined);

/** A value in one line. */
function inLine(value: unknown): string {
  if (typeof value === "string") return word(value);
  if (value instanceof Verbatim) return value.text;
  if (!isCollection(value)) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(inLine).join(", ")}]`;
  const fields = fieldsOf(value).map(([key, item]) => `${keyText(key, "").replace("\n", " ")} ${inLine(item)}`);
  return `{${fields.join(", ")}}`;
}

/** What follows a colon or a hyphen. @param levels how many levels may still have lines of their own */
function after(value: unknown, indent: string, levels: number): string {
  if (typeof value === "string" && LINES.test(value)) return block(value, indent);
  if (!isCollection(value) || levels === 0) return ` ${inLine(value)}`;
  const below = (item: unknown) => after(item, `${indent}  `, levels - 1);
  const parts = Array.isArray(value)
    ? value.map((item) => `-${below(item).replace(/^\n */, " ")}`)
    : fieldsOf(value).map(([key, item]) => keyText(key, indent) + below(item));
  return parts.length === 0 ? ` ${inLine(value)}` : parts.map((part) => `\n${indent}${part}`).join("");
}

/** The number of values in a tree. */
function sizeOf(value: unknown): number {
  return isCollection(value) ? Object.values(value).reduce((size: number, item) => size + sizeOf(item), 1) : 1;
}

/** Indentation multiplies the size of a long list deep in an object, so a larger object gets fewer levels of it. */
const LEVELS_OF_ALL_VALUES = 800_000;
const FEWEST_LEVELS = 3;
const MOST_LEVELS = 64;

/** An object as YAML. */
export function toYaml(object: unknown): string {
  const levels = Math.min(MOST_LEVELS, Math.max(FEWEST_LEVELS, Math.floor(LEVELS_OF_ALL_VALUES / sizeOf(object))));
  return `${after(object, "", levels).trimStart()}\n`;
}

/** A text that is the same for all trees with the same values. */
export const fingerprint = (value: unknown) => inLine(sorted(value));

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (!isCollection(value)) return value;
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
