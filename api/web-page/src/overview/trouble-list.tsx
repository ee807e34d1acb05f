import { useRef } from "preact/hooks";
import { earliest } from "../api/objects";
import { useCluster } from "../shell/context";
import { Age, Badge } from "../ui";
import { ObjectLink, useHref } from "../ui/object-link";
import { Some } from "../ui/some";
import { byCause, keyOf, referenceTo, type Trouble, type UnwellPod } from "./troubles";

const MAX_CAUSES = 4;

/** Some pods with the cause of the first. @param otherwise the cause of their workload */
function Cause({ pods: [first, ...others], otherwise }: { pods: UnwellPod[]; otherwise: string }) {
  if (first === undefined) return null;
  const why = first.status.why || otherwise;
  return (
    <p class="entry-text short" title={why}>
      <ObjectLink to={referenceTo(first.pod)} />
      {others.length > 0 && ` and ${others.length} more`}
      {why && `: ${why}`}
    </p>
  );
}

function Entry({ trouble: { subject, text, tone, why, since, pods } }: { trouble: Trouble }) {
  const { canRead, moment } = useCluster();
  // A pod tells only of its last crash, and its successor of none. While a problem stays listed, its age goes on.
  const beginning = useRef(since);
  beginning.current = moment === null ? earliest([beginning.current, since]) : since;
  const [worst] = pods;
  const cause = worst ? { kind: "Pod", namespace: subject.namespace, name: worst.pod.metadata.name } : subject;
  const whyLink = useHref(cause, "why");
  const name = subject.namespace ? `${subject.namespace}/${subject.name}` : subject.name;
  const hasPods = worst !== undefined && subject.kind !== "Pod";

  return (
    <li>
      <div class="entry-head">
        <Badge tone={tone}>{worst && text !== "Failed" ? worst.status.text : text}</Badge>
        <ObjectLink to={subject} text={name} />
        <span class="muted">
          {subject.kind}
          {hasPods && text.includes("ready") && `, ${text}`}
        </span>
        <span class="entry-end">
          <Age time={beginning.current} />
          {whyLink && canRead("/troupe/why") && (
            <a class="button small" href={whyLink} aria-label={`Why? ${name}`}>
              Why?
            </a>
          )}
        </span>
      </div>
      {hasPods &&
        byCause(pods)
          .slice(0, MAX_CAUSES)
          .map((group, index) => <Cause key={index} pods={group} otherwise={index === 0 ? why : ""} />)}
      {!hasPods && why && (
        <p class="entry-text short" title={why}>
          {why}
        </p>
      )}
    </li>
  );
}

/** What is not well, each with its cause. */
export function TroubleList({ troubles }: { troubles: Trouble[] }) {
  return (
    <Some items={troubles} first={6}>
      {(trouble) => <Entry key={keyOf(trouble.subject)} trouble={trouble} />}
    </Some>
  );
}
