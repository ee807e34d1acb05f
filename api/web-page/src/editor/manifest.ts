import { isMap, isNode, isSeq } from "yaml";
import { Refusal } from "../api/api";
import { documents } from "./outline";
import { parseLeniently, refuseErrors } from "./tree";

/** One object of a text. Missing fields are empty. */
export interface Manifest {
  /** It begins in the same line as in the whole text, so that the server's errors name the lines that the user sees. */
  text: string;
  apiVersion: string;
  kind: string;
  namespace: string;
  name: string;
}

/** A part of a text, in the line and column that it has there. */
function inPlace(text: string, start: number, end: number): string {
  const before = text.slice(0, start).split("\n");
  return "\n".repeat(before.length - 1) + " ".repeat(before.at(-1)?.length ?? 0) + text.slice(start, end);
}

function objectsOf(text: string): Manifest[] {
  const document = parseLeniently(text);
  const field = (...path: string[]) => {
    const value = document.getIn(path);
    return typeof value === "string" ? value : "";
  };
  const [apiVersion, kind] = [field("apiVersion"), field("kind")];
  // The server judges the syntax of each object. The page does so only for a text that it cannot pass on.
  if (apiVersion === "" || kind === "" || kind === "List") refuseErrors(document, text);
  if (kind !== "List") {
    return [{ text, apiVersion, kind, namespace: field("metadata", "namespace"), name: field("metadata", "name") }];
  }
  const list = document.get("items");
  if (!isSeq(list)) throw new Refusal(400, "A List needs the list items.");
  return list.items.flatMap((item) => {
    const range = isMap(item) ? item.range : null;
    if (!range) throw new Refusal(400, "Each item of a List must be an object.");
    return objectsOf(inPlace(text, range[0], range[1]));
  });
}

/**
 * The objects of a text in YAML or JSON: its documents, and the items of those that are a List.
 *
 * @throws Refusal if it cannot be divided
 */
export const manifests = (text: string): Manifest[] => documents(text).flatMap(objectsOf);

/** An object with another value in a field, if it has that field. */
export function withValue(manifest: Manifest, path: string[], value: string): Manifest {
  const { text } = manifest;
  const node = parseLeniently(text).getIn(path, true);
  if (!isNode(node) || !node.range) return manifest;
  const [start, end] = node.range;
  const length = text.slice(start, end).trimEnd().length;
  return length === 0 ? manifest : { ...manifest, text: text.slice(0, start) + value + text.slice(start + length) };
}

/** An object in the first line and column. */
function atStart({ text }: Manifest): string {
  const indent = /^( *)[^#\s]/m.exec(text)?.[1]?.length ?? 0;
  return text
    .replace(new RegExp(`^ {0,${indent}}`, "gm"), "")
    .replace(/^\n*/, "")
    .replace(/\n?$/, "\n");
}

/** A text with these objects. */
export const joined = (all: Manifest[]) => all.map(atStart).join("---\n");
