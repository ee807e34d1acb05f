import type { ComponentChildren } from "preact";
import { kindKey, pathOf } from "../api/discovery";
import { type Answer, TABLE } from "../api/follow";
import { isStranded, toneOf } from "../api/health";
import { type Container, type ContainerStatus, conditions, type KubeObject, type ObjectProps } from "../api/objects";
import { restartedContainer } from "../api/restarts";
import { hiddenValues } from "../api/secrets";
import { conditionTone, containerTrouble } from "../api/status";
import { useGet } from "../api/use-get";
import { cellText } from "../lists/cells";
import { useCluster } from "../shell/context";
import { href, listPath } from "../shell/route";
import { Age, Badge, Card } from "../ui";
import { useClock } from "../ui/age";
import { Some, useSome } from "../ui/some";
import { podSpecOf } from "./uses";

function Fact({ name, children }: { name: string; children: ComponentChildren }) {
  return children ? (
    <>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </>
  ) : null;
}

/** The header shows these, or another card. */
const ELSEWHERE = /^(Name|Age|Status|Containers|Images)$/;

/** How many labels, keys, conditions and containers are shown at first. */
const FIRST = 50;

/** What `kubectl get -o wide` says about an object, and its metadata. */
export function Facts({ kind, object }: ObjectProps) {
  const { api, can } = useCluster();
  const { name, namespace, resourceVersion, creationTimestamp, labels = {}, annotations = {} } = object.metadata;
  const path = can("get", kind, namespace) ? pathOf(kind, namespace, name) : "";
  const { value: table } = useGet<Answer>(api, path, { accept: TABLE, version: resourceVersion, everyMillis: 15_000 });
  const cells = (table?.columnDefinitions ?? [])
    .map((column, index) => [column.name, cellText(table?.rows?.[0]?.cells[index])] as const)
    .filter(([column, text]) => !ELSEWHERE.test(column) && text !== "<none>");
  const taints = kindKey(kind) === "nodes" ? object.spec?.taints : undefined;
  const [shownLabels, moreLabels] = useSome(Object.entries(labels), FIRST);
  return (
    <Card title="Details">
      <dl class="facts">
        <Fact name="Created">
          {creationTimestamp && (
            <>
              {new Date(creationTimestamp).toLocaleString(undefined, {
                dateStyle: "medium",
                timeStyle: "medium",
                hourCycle: "h23",
              })}
              , <Age time={creationTimestamp} /> old
            </>
          )}
        </Fact>
        {cells.map(([column, text]) => (
          <Fact key={column} name={column}>
            {text}
          </Fact>
        ))}
        <Fact name="Taints">
          {taints?.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ""}:${effect}`).join(", ")}
        </Fact>
        <Fact name="Labels">
          {shownLabels.length > 0 && (
            <div class="chips">
              {shownLabels.map(([key, value]) => (
                <a
                  key={key}
                  class="label-chip"
                  href={href({ path: listPath(kind), labels: `${key}=${value}` })}
                  title={`${key}=${value}`}
                >
                  {key}={value}
                </a>
              ))}
              {moreLabels}
            </div>
          )}
        </Fact>
      </dl>
      {Object.keys(annotations).length > 0 && (
        <details class="annotations">
          <summary>Annotations ({Object.keys(annotations).length})</summary>
          <Texts texts={kindKey(kind) === "secrets" ? hiddenValues(annotations) : annotations} />
        </details>
      )}
    </Card>
  );
}

function Texts({ texts }: { texts: Record<string, string> }) {
  const [shown, more] = useSome(Object.entries(texts), FIRST);
  return (
    <>
      <dl class="texts">
        {shown.map(([key, text]) => (
          <Fact key={key} name={key}>
            {text || " "}
          </Fact>
        ))}
      </dl>
      {more}
    </>
  );
}

/** The content of a ConfigMap. Of a Secret only the keys, since others may see the screen. */
export function Data({ object }: { object: KubeObject & { data?: Record<string, string> } }) {
  const entries = Object.entries(object.data ?? {});
  if (entries.length === 0) return null;
  const hidden = entries.map(([key, base64]) => [key, `${Math.floor((base64.replaceAll("=", "").length * 3) / 4)} bytes`]);
  return (
    <Card title="Data">
      <Texts texts={Object.fromEntries(object.kind === "Secret" ? hidden : entries)} />
    </Card>
  );
}

export function Conditions({ object }: { object: KubeObject }) {
  const all = conditions(object);
  if (all.length === 0) return null;
  return (
    <Card title="Conditions">
      <Some items={all} first={FIRST}>
        {(one) => (
          <li key={one.type}>
            <div class="entry-head">
              <span>{one.type}</span>
              <Badge tone={conditionTone(one)}>{one.status}</Badge>
              <span class="muted">{one.reason}</span>
              <span class="entry-end">
                <Age time={one.lastTransitionTime} />
              </span>
            </div>
            {one.message && conditionTone(one) !== "good" && <p class="entry-text">{one.message}</p>}
          </li>
        )}
      </Some>
    </Card>
  );
}

const amounts = (all: Record<string, string> = {}) =>
  Object.entries(all)
    .map((pair) => pair.join(" "))
    .join(", ");

function ContainerEntry({
  container,
  status,
  sort,
  isLost,
  isRestarted,
}: {
  container: Container;
  status: ContainerStatus | undefined;
  sort: string;
  isLost: boolean;
  /** whether it may only be between two crashes */
  isRestarted: boolean;
}) {
  const { waiting, terminated, running } = status?.state ?? {};
  const state = running ? (status?.ready || sort ? "Running" : "NotReady") : (waiting?.reason ?? terminated?.reason);
  const tone = isRestarted ? "bad" : toneOf(state ?? "");
  const trouble = status && containerTrouble(status);
  return (
    <li>
      <div class="entry-head">
        <strong>{container.name}</strong>
        {sort && <span class="muted">{sort}</span>}
        {state && <Badge tone={isLost && running ? "unknown" : tone}>{isRestarted ? `${state}, restarted` : state}</Badge>}
        {isLost && running && <span class="muted">when its node last answered</span>}
        <span class="entry-end">
          <Age time={running?.startedAt ?? terminated?.finishedAt} />
        </span>
      </div>
      <dl class="facts">
        <Fact name="Image">{container.image}</Fact>
        <Fact name="Ports">
          {container.ports?.map(({ containerPort, protocol = "TCP" }) => `${containerPort}/${protocol}`).join(", ")}
        </Fact>
        <Fact name="Requests">{amounts(container.resources?.requests)}</Fact>
        <Fact name="Limits">{amounts(container.resources?.limits)}</Fact>
        <Fact name="Restarts">{status?.restartCount}</Fact>
        <Fact name="Problem">{trouble}</Fact>
      </dl>
    </li>
  );
}

/** The containers of a pod, or those that a workload's pods get. */
export function Containers({ object }: { object: KubeObject }) {
  const now = useClock(5000);
  const spec = podSpecOf(object);
  if (spec === undefined) return null;
  const { initContainerStatuses, containerStatuses, ephemeralContainerStatuses } = object.status ?? {};
  const entries = (sort: string, containers: Container[] = [], statuses: ContainerStatus[] = []) =>
    containers.map((container) => ({ sort, container, statuses }));
  const all = [
    ...entries("init", spec.initContainers, initContainerStatuses),
    ...entries("", spec.containers, containerStatuses),
    ...entries("ephemeral", spec.ephemeralContainers, ephemeralContainerStatuses),
  ];
  return (
    <Card title="Containers">
      <Some items={all} first={FIRST}>
        {({ sort, container, statuses }) => (
          <ContainerEntry
            key={container.name}
            container={container}
            sort={sort}
            isLost={isStranded(object)}
            isRestarted={restartedContainer(object, now)?.name === container.name}
            status={statuses.find(({ name }) => name === container.name)}
          />
        )}
      </Some>
    </Card>
  );
}
