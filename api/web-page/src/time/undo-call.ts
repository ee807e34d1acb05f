import { type Author, about, type FieldChange, type Incomplete, type Place } from "./journal";
import type { Burst } from "./story";

/** The options of `troupe undo`. Moments are revisions, so that they mean the same when the user confirms. */
export interface UndoOptions {
  object?: string;
  namespace?: string;
  user?: string;
  to?: string;
  since?: string;
  until?: string;
  deleteData?: boolean;
}

export interface UndoStep extends Place {
  action: "create" | "update" | "replace" | "delete" | "revert";
  users: string[];
  fields: FieldChange[];
  warnings: string[];
  result: "planned" | "done" | "conflict" | "refused";
  message?: string;
}

/** What the server answers: see UndoRoute.java. */
export interface UndoAnswer extends Incomplete {
  steps: UndoStep[];
  notes: (Place & { type: "conflict" | "lost" | "left"; message: string })[];
  /** sentences about the ages of the snapshots of volumes */
  snapshots?: string[];
  repeat: string;
  reverse: string;
  /** to be sent back as `confirmed` */
  plan?: string;
  written: boolean;
  interrupted?: string;
}

/** Whether the plan leaves out a step that can destroy data. The server reports it as a conflict that names the option. */
export const skipsData = ({ notes }: UndoAnswer) =>
  notes.some(({ type, message }) => type === "conflict" && message.endsWith("--delete-data"));

/** Undoes one change, and keeps the later ones. */
export function undoOfChange(change: Place & Pick<Author, "revision">): UndoOptions {
  return { ...about(change), since: String(change.revision), until: String(change.revision) };
}

export function undoOfBurst(burst: Burst): UndoOptions {
  const [newest] = burst;
  if (burst.length === 1) return undoOfChange(newest);
  const namespace = burst.every((change) => change.namespace === newest.namespace) ? newest.namespace : "";
  return { namespace, user: newest.user, since: String(burst.at(-1)?.revision), until: String(newest.revision) };
}

const quoted = (word: string) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** The same undo, for a shell. */
export function undoCommand({ object, namespace, user, to, since, until, deleteData }: UndoOptions): string {
  const flags = Object.entries({ "-n": namespace, "--user": user, "--to": to, "--since": since, "--until": until });
  const words = [...(object ? [object] : []), ...flags.flatMap(([flag, value]) => (value ? [flag, value] : []))];
  if (deleteData) words.push("--delete-data");
  return `troupe undo ${words.map(quoted).join(" ")}`;
}
