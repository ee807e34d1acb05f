import { shownMoment } from "../api/recording";
import { href, objectHref, objectPath } from "../shell/route";
import { Empty, Problem } from "../ui";
import { LONGEST_TEXT } from "../ui/long-text";
import { useSome } from "../ui/some";
import { type FieldChange, nameOf, type Place } from "./journal";
import { timeText } from "./scale";
import type { Answer } from "./use-answer";
import "./diff.css";
import "./time.css";

/** What a view shows until its answer is there, or instead. */
export function Waiting({ answer }: { answer: Omit<Answer<never>, "value"> }) {
  if (answer.problem !== "") return <Problem text={answer.problem} />;
  return <Empty>{answer.forbidden ? "Your roles do not allow you to read this history." : "Reading the history…"}</Empty>;
}

/** A time, as a link to the cluster as it was then. */
export function When({ at, place, moment = at }: { at: string; moment?: string; place?: Place | undefined }) {
  const path = place && objectPath(place.resource, place.namespace, place.name);
  return (
    <a class="when" href={href({ path, at: shownMoment(moment) })} title="Go to this moment">
      <time dateTime={at}>{timeText(at)}</time>
    </a>
  );
}

export function PlaceLink({ place, tab }: { place: Place; tab: string }) {
  return (
    <span class="place">
      <a href={objectHref(place.resource, place.namespace, place.name, tab)}>{nameOf(place)}</a>
      {place.namespace !== "" && <span class="muted"> in {place.namespace}</span>}
    </span>
  );
}

/** Lets the paths of fields wrap between their parts, and not in a word. */
export function breakable(text: string) {
  if (text.length > LONGEST_TEXT) return text;
  return text.split(/(?=[.[][A-Za-z])/).flatMap((part, index) => [<wbr key={index} />, part]);
}

export function valueText(value: unknown): string {
  if (typeof value === "string") return value === "" ? '""' : value;
  const line = JSON.stringify(value);
  return line.length > 80 && line.length < LONGEST_TEXT ? JSON.stringify(value, null, 2) : line;
}

/** Fields with their old and new values. */
export function Fields({ fields }: { fields: FieldChange[] }) {
  const [shown, more] = useSome(fields, 200);
  return fields.length === 0 ? null : (
    <div class="diff">
      {shown.map(({ path, before, after }) => (
        <div key={path} class="diff-field">
          <div>{breakable(path)}</div>
          {before !== undefined && <del>{`- ${valueText(before)}`}</del>}
          {after !== undefined && <ins>{`+ ${valueText(after)}`}</ins>}
        </div>
      ))}
      {more}
    </div>
  );
}
