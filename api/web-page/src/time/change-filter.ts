import { type Change, keyOf, nameOf } from "./journal";

type Row = Pick<Change, "user" | "resource" | "namespace" | "name">;

/** `deployment/web` and `deploy/web` mean `deployments/web`, as they do for kubectl. */
function namesObject(word: string, { resource, name }: Row): boolean {
  const [, kind, start] = /^([^/]+)\/([^/]*)$/.exec(word) ?? [];
  return kind !== undefined && resource.startsWith(kind) && name.toLowerCase().startsWith(start ?? "");
}

/** Whether a change has all words of a search in its user or its object, as its row prints them. */
export function matches(change: Row, search: string): boolean {
  const text = `${change.user} ${nameOf(change)} in ${change.namespace} ${keyOf(change)}`.toLowerCase();
  const words = search.toLowerCase().split(/\s+/);
  return words.every((word) => text.includes(word) || namesObject(word, change));
}
