import { useEffect, useState } from "preact/hooks";
import { pause } from "../api/api";
import type { KubeObject, ObjectProps } from "../api/objects";
import { latestTime } from "../api/recording";
import { uses } from "../object/uses";
import { useCluster } from "../shell/context";
import { href, objectPath } from "../shell/route";
import { about, ask, authorText, type Change, type Extent, keyOf, nameOf, type Place, placeOfObject } from "./journal";
import { bounds } from "./period";
import { ONLY_BOOKKEEPING, summary } from "./story";
import { insist, refused } from "./use-answer";

const POLL_MILLIS = 10_000;
const MAX_MARKS = 100;

/** The ConfigMaps and Secrets that an object uses. */
export function settingsOf(object: KubeObject): Place[] {
  return uses(object)
    .filter(({ kind }) => kind === "ConfigMap" || kind === "Secret")
    .map(({ kind, namespace = "", name }) => ({ resource: `${kind.toLowerCase()}s`, namespace, name }));
}

/** Whether a change may explain logs and charts. Those of controllers count if they alter what should be, as an undo does. */
export function isTelling(change: Change): boolean {
  const fields = Object.keys(change.patch ?? {});
  if (fields.some((field) => ["spec", "data", "binaryData"].includes(field))) return true;
  return change.origin === "person" && !fields.includes("status") && summary(change) !== ONLY_BOOKKEEPING;
}

export const changeText = (change: Change) => `${authorText(change)}, ${nameOf(change)}: ${summary(change)}`;

/** The link to the diff of a change. */
export const changeHref = ({ resource, namespace, name, revision }: Place & { revision: number }) =>
  href({ path: objectPath(resource, namespace, name, "history"), revision: String(revision) });

export interface Related {
  /** the oldest first; null until they are read */
  changes: Change[] | null;
  notes: string[];
}

/** The changes of an object and of its ConfigMaps and Secrets in a period. @param end null to follow the present */
export function useRelatedChanges(props: ObjectProps, span: number, end: number | null): Related {
  const { now, canRead } = useCluster();
  const places = [placeOfObject(props), ...settingsOf(props.object)];
  const mayRead = canRead("/troupe/events");
  const [related, setRelated] = useState<Related>({ changes: null, notes: [] });
  useEffect(() => {
    if (!mayRead) return setRelated({ changes: [], notes: ["You may not read the history, so no changes are marked."] });
    const stop = new AbortController();
    const { signal } = stop;
    const found = new Map<number, Change>();
    const notes = new Map<string, string>();
    /** The revision up to which each object is read. */
    const readUpTo = new Map<Place, number>();
    const show = () => {
      const all = [...found.values()].sort((a, b) => a.revision - b.revision);
      const cut = all.length > MAX_MARKS ? [`Only the last ${MAX_MARKS} changes are marked.`] : [];
      if (!signal.aborted) setRelated({ changes: all.slice(-MAX_MARKS), notes: [...notes.values(), ...cut] });
    };
    const failed = (subject: string) => (failure: unknown) => {
      notes.set(subject, `The changes of ${subject} are not marked: ${refused(failure).problem || "you may not read them"}`);
      show();
    };
    const follow = async () => {
      const { since, until } = bounds(span, end);
      let from: string | undefined;
      const begin = async () => {
        const { begins } = (await ask<Extent>(now, "extent", {}, signal)).head;
        // The server refuses a time before its history.
        from = Date.parse(begins) < (end ?? latestTime()) - span - POLL_MILLIS ? since : undefined;
        notes.clear();
      };
      if (!(await insist(begin, signal, failed("this period")))) return;
      const read = async (place: Place) => {
        const range = { from: readUpTo.get(place) ?? from, to: until };
        const { head, lines, missing } = await ask<{ upTo: number }, Change>(
          now,
          "events",
          { ...about(place), ...range },
          signal,
        );
        readUpTo.set(place, head.upTo);
        notes.delete(nameOf(place));
        for (const note of missing) notes.set(note, `Some history is missing: ${note}.`);
        for (const change of lines.filter(isTelling)) found.set(change.revision, change);
      };
      const open = new Set(places);
      do {
        // One after the other, since the server has few readers of the history.
        for (const place of open) if (!(await insist(() => read(place), signal, failed(nameOf(place))))) open.delete(place);
        show();
        do await pause(POLL_MILLIS, signal);
        while (document.hidden && !signal.aborted);
      } while (end === null && !signal.aborted);
    };
    void follow();
    return () => stop.abort();
  }, [now, mayRead, places.map(keyOf).join(), span, end]);
  return related;
}
