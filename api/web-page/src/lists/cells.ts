import type { Column, Row } from "../api/follow";
import { type Tone, toneOf } from "../api/health";
import { byName, order } from "../api/objects";
import { duration, secondsOf } from "../ui/duration";

/** A column as the page shows it: one of the server, or one that it adds. */
export interface Field {
  name: string;
  description?: string | undefined;
  /** @param now the moment that is shown; null in the past, where the server's ages are exact */
  text(row: Row, now: number | null): string;
  /** what it is sorted by, if not by its text */
  value?(row: Row): number;
  tone?(row: Row): Tone;
}

export function cellText(cell: unknown): string {
  if (cell === null || cell === undefined) return "";
  return typeof cell === "object" ? JSON.stringify(cell) : String(cell);
}

/** An age that the server printed some time ago. */
function older(age: string, millis: number): string {
  const seconds = secondsOf(age);
  return seconds === null ? age : duration(seconds * 1000 + Math.max(0, millis));
}

const STATUS = /^(Status|Phase|State|Health|Condition)$/i;
const READINESS = new Map<string, Tone>([
  ["True", "good"],
  ["False", "bad"],
]);

/**
 * The fields for the columns of a table. The server sends a row only when it changes, so its ages go on here.
 *
 * @param lostNodes those that are not ready. Their pods are still printed as running
 */
export function fieldsOf(columns: Column[], resource: string, lostNodes: string[] = []): (Field & { isWide: boolean })[] {
  const cellOf = (row: Row, name: string) => cellText(row.cells?.[columns.findIndex((column) => column.name === name)]);
  return columns.map(({ name, type, description, priority = 0 }, index) => {
    const printed = (row: Row) => cellText(row.cells?.[index]);
    const elapsed = (row: Row, now: number) => now - (row.printed ?? now);
    const field = { name, description, isWide: priority > 0 && !(resource === "pods" && name === "Node"), text: printed };
    if (name === "Age") {
      const created = (row: Row) => Date.parse(row.metadata.creationTimestamp ?? "");
      const text: Field["text"] = (row, now) => (now === null || !created(row) ? printed(row) : duration(now - created(row)));
      return { ...field, text, value: (row) => -created(row) || 0 };
    }
    if (type === "date" || /^(Last Seen|First Seen|Last Schedule)$/.test(name)) {
      const text: Field["text"] = (row, now) => (now === null ? printed(row) : older(printed(row), elapsed(row, now)));
      return { ...field, text, value: (row) => (secondsOf(printed(row)) ?? Number.MAX_SAFE_INTEGER) - (row.printed ?? 0) / 1000 };
    }
    if (name === "Restarts") {
      const text: Field["text"] = (row, now) =>
        now === null ? printed(row) : printed(row).replace(/\b\w+(?= ago)/, (age) => older(age, elapsed(row, now)));
      return { ...field, text, value: (row) => Number.parseInt(printed(row), 10) || 0 };
    }
    if (STATUS.test(name) || (resource === "events" && name === "Type")) {
      const isUnready = (row: Row) =>
        resource === "pods" && (toneOf(cellOf(row, "Ready")) !== "good" || lostNodes.includes(cellOf(row, "Node")));
      return { ...field, tone: (row) => (printed(row) === "Running" && isUnready(row) ? "busy" : toneOf(printed(row))) };
    }
    if (name === "Ready" && resource !== "pods") {
      return { ...field, tone: (row) => READINESS.get(printed(row)) ?? toneOf(printed(row)) };
    }
    return type === "integer" || type === "number" ? { ...field, value: (row) => Number(printed(row)) || 0 } : field;
  });
}

/** A field whose status also says what the server does not print. @param remarkOf empty unless the row's object fails */
export function withFailures(field: Field, remarkOf: (row: Row) => string): Field {
  const { text, tone } = field;
  if (tone === undefined) return field;
  const remark = (row: Row) => (tone(row) === "bad" || tone(row) === "done" ? "" : remarkOf(row));
  return { ...field, text: (row, now) => text(row, now) + remark(row), tone: (row) => (remark(row) ? "bad" : tone(row)) };
}

/** The rows that contain each word of a search, in their namespace, name or cells. */
export function search(rows: Row[], typed: string): Row[] {
  const words = typed.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return rows;
  return rows.filter(({ metadata, cells = [] }) => {
    const text = `${metadata.namespace ?? ""}/${metadata.name} ${cells.map(cellText).join(" ")}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
}

const URGENCY: Tone[] = ["bad", "busy", "unknown", "good", "done"];

/** Numbers in a text get one length, so that `web-2` comes before `web-10`. */
const padded = (text: string) => text.replaceAll(/\d+/g, (digits) => digits.padStart(12, "0"));

/** Sorts by a field, a status with the failures first; else and without one by namespace and name. */
export function sort(rows: Row[], field: Field | undefined, isDescending: boolean): Row[] {
  if (field === undefined) return rows.toSorted(byName);
  const { value, tone, text } = field;
  const keyed = rows.map((row) => ({
    row,
    number: value?.(row) ?? (tone ? URGENCY.indexOf(tone(row)) : 0),
    text: value ? "" : padded(text(row, null)),
  }));
  const sign = isDescending ? -1 : 1;
  keyed.sort((a, b) => sign * (a.number - b.number || order(a.text, b.text)) || byName(a.row, b.row));
  return keyed.map(({ row }) => row);
}
