import { Refusal, reason } from "../api/api";
import type { ObjectProps } from "../api/objects";
import { recording } from "../api/recording";
import { useCluster } from "../shell/context";
import { go } from "../shell/route";
import { DAY, HOUR, lengthText, MINUTE } from "./scale";

/** The lengths of the periods of logs and charts, by their names in a link. */
const SPANS = new Map([
  ["15m", 15 * MINUTE],
  ["1h", HOUR],
  ["6h", 6 * HOUR],
  ["1d", DAY],
  ["7d", 7 * DAY],
]);

/** In a link: only what runs now. */
export const LIVE = "live";

export const spanOf = (name: string | undefined) => SPANS.get(name ?? "");

/** The shortest period that has the whole recording; undefined for a cluster. */
export function spanOfRecording(): number | undefined {
  const length = recording ? recording.to.getTime() - recording.from.getTime() : Number.NaN;
  return [...SPANS.values()].find((span) => span >= length);
}

/** Whether an object may have nothing that runs now. Its logs and charts begin with a long period. */
export const isMostlyPast = ({ kind, object }: ObjectProps) => object.metadata.uid === "" || kind.kind === "CronJob";

/** The parameters of a period. One that ends now is told as an age, since the browser's clock may be wrong. */
export function bounds(span: number, end: number | null): { since: string; until?: string } {
  if (end === null) return { since: `${Math.ceil(span / 1000)}s` };
  return { since: new Date(end - span).toISOString(), until: new Date(end).toISOString() };
}

/** @param live the name of the choice that has only the present; empty if there is none */
export function PeriodChooser({ span, live }: { span: number | undefined; live: string }) {
  const { moment } = useCluster();
  const chosen = [...SPANS].find(([, length]) => length === span)?.[0] ?? LIVE;
  return (
    <select aria-label="Period" value={chosen} onChange={(event) => go({ span: event.currentTarget.value }, true)}>
      {live !== "" && <option value={LIVE}>{live}</option>}
      {[...SPANS].map(([name, length]) => (
        <option key={name} value={name}>{`${moment ? "Period of" : "Last"} ${lengthText(length)}`}</option>
      ))}
    </select>
  );
}

/** Why the past of something cannot be read. @param what such as "logs" */
export function refusalText(failure: unknown, what: string): string {
  const isForbidden = failure instanceof Refusal && failure.code === 403;
  return isForbidden ? `You may not read the kept ${what}: ${reason(failure)}` : reason(failure);
}

export const awayText = (node: string, why: string | undefined) => `The node ${node} is missing${why ? `: ${why}` : "."}`;

/** What an answer lacks. */
export function Notes({ notes }: { notes: string[] }) {
  return (
    <>
      {[...new Set(notes)].map((note) => (
        <p key={note} class="missing" role="note">
          {note}
        </p>
      ))}
    </>
  );
}
