import "./overview.css";
import { type Kind, kindByKey } from "../api/discovery";
import type { Tone } from "../api/health";
import type { KubeObject } from "../api/objects";
import { recording } from "../api/recording";
import { type List, useList } from "../api/use-list";
import { EventList } from "../object/events";
import { RunsCard } from "../run/links";
import { worstVerdict } from "../run/report";
import { useRuns } from "../run/use-run";
import { useCluster } from "../shell/context";
import { plural } from "../shell/groups";
import { href, listPath } from "../shell/route";
import { View } from "../shell/view";
import { verdictTone } from "../time/guard";
import RecentChanges from "../time/recent-changes";
import { Card, Problem } from "../ui";
import { useClock } from "../ui/age";
import { Icon } from "../ui/icon";
import { Boundary } from "../ui/lazy";
import { copyTroubles } from "./copies";
import { type Failing, statusAmong, useFailing } from "./failing";
import { GuardList, verdictsOf } from "./guard-list";
import { ControlPlane, silentMembers, useMembers } from "./members";
import { Nodes } from "./nodes";
import { unservedServices } from "./services";
import { TroubleList } from "./trouble-list";
import { keyOf, referenceTo, troubles } from "./troubles";
import { verdictOf } from "./verdict";

function useKind(key: string, fieldSelector?: string): List & { kind: Kind | undefined } {
  const { kinds, namespace } = useCluster();
  const kind = kindByKey(kinds, key);
  return { ...useList(kind, { namespace, fieldSelector }), kind };
}

const isRead = ({ loaded, forbidden, problem }: List) => loaded && !forbidden && problem === "";

const WORDS: [Tone, string][] = [
  ["bad", "failing"],
  ["busy", "waiting"],
  ["good", "healthy"],
  ["done", "done"],
];

interface TileProps {
  name: string;
  kind: string;
  list: List;
  failing: Failing;
  sort?: string;
}

/** How many objects of a kind there are, and how they are doing. */
function Tile({ name, kind, list, failing, sort }: TileProps) {
  const now = useClock(5000);
  const counts = Map.groupBy(list.objects, (one: KubeObject) => statusAmong(failing, one, now)?.tone);
  if (list.objects.length === 0) return null;
  const parts = WORDS.map(([tone, word]) => ({ tone, word, count: counts.get(tone)?.length ?? 0 })).filter(({ count }) => count);
  return (
    <a class="card tile" href={href({ path: listPath(kind), sort })}>
      <span class="tile-name">{name}</span> <strong>{list.objects.length}</strong>
      <span class="tile-bar">
        {parts.map(({ tone, count }) => (
          <span key={tone} class={tone} style={{ flexGrow: String(count) }} />
        ))}
      </span>
      <span class="tile-parts">
        {parts.map(({ tone, word, count }) => (
          <span key={tone} class={tone}>
            {count} {word}{" "}
          </span>
        ))}
      </span>
    </a>
  );
}

function Verdict({ tone, children }: { tone: Tone; children: string }) {
  return (
    <p class={`verdict ${tone}`} role="status">
      {tone !== "unknown" && <Icon name={tone === "good" ? "check" : "warning"} />} {children}
    </p>
  );
}

/** The first screen: is anything wrong? */
export function Overview() {
  const { namespace, moment, canRead } = useCluster();
  const now = useClock(5000);
  const namespaces = useKind("namespaces");
  const nodes = useKind("nodes");
  const pods = useKind("pods");
  const failing = useFailing(true, namespace);
  const deployments = useKind("deployments.apps");
  const statefulSets = useKind("statefulsets.apps");
  const daemonSets = useKind("daemonsets.apps");
  const jobs = useKind("jobs.batch");
  const claims = useKind("persistentvolumeclaims");
  const volumes = useKind("persistentvolumes");
  const copies = useKind("volumecopies.troupe.dev");
  const services = useKind("services");
  const slices = useKind("endpointslices.discovery.k8s.io");
  const warnings = useKind("events", "type=Warning");
  const { runs, loaded: hasRuns } = useRuns();
  // Anybody can write a report in their own namespace, but only a run has one of Troupe's.
  const ownRuns = runs.filter(({ home, run }) => home.startsWith("troupe-") && (namespace === "" || run.namespace === namespace));
  const { members, problem: membersProblem } = useMembers();
  const others = [nodes, deployments, statefulSets, daemonSets, jobs, claims, volumes];
  const lists = [pods, services, slices, ...others];
  const unserved = unservedServices(
    {
      services: isRead(slices) && lists.every(({ loaded }) => loaded) ? services.objects : [],
      slices: slices.objects,
      pods: isRead(pods) ? pods.objects : null,
      workloads: [...deployments.objects, ...statefulSets.objects],
    },
    now,
  );
  const notes = unserved.filter(({ tone }) => tone !== "bad");
  const found = silentMembers(members).concat(
    troubles(
      pods.objects,
      others.flatMap(({ objects }) => objects),
      warnings.objects,
      now,
    ),
    unserved.filter(({ tone }) => tone === "bad"),
    copyTroubles(copies.objects, namespace, now),
  );
  found.sort((a, b) => Number(b.tone === "bad") - Number(a.tone === "bad"));
  const verdicts = verdictsOf([...deployments.objects, ...statefulSets.objects, ...daemonSets.objects]);
  const problems = [...new Set([...lists, copies].map(({ problem }) => problem)), membersProblem].filter(Boolean);

  // What has no namespace is no part of the verdict about one.
  const covered = [...lists, copies].filter(({ kind }) => kind && (kind.namespaced || namespace === ""));
  const forbidden = covered.flatMap(({ kind, forbidden }) => (kind && forbidden ? [plural(kind)] : []));
  const listed = new Set(found.map(({ subject }) => keyOf(subject)));
  const [tone, text] = verdictOf({
    namespace,
    isPast: moment !== null,
    isRecording: recording !== null,
    runVerdict: worstVerdict(recording?.run ? [recording.run] : ownRuns.map(({ run }) => run)),
    isLoading: !hasRuns || [...lists, copies, namespaces].some(({ kind, loaded }) => kind && !loaded),
    namespaceExists: isRead(namespaces) ? namespaces.objects.some(({ metadata }) => metadata.name === namespace) : undefined,
    isEmpty: covered.every(({ objects }) => objects.length === 0),
    problems: found.length + verdicts.filter(({ object }) => !listed.has(keyOf(referenceTo(object)))).length,
    isSevere: found[0]?.tone === "bad" || verdicts.some(({ guard }) => verdictTone(guard.reason) === "bad"),
    forbidden,
    hasFailedToRead: problems.length > 0,
  });
  return (
    <View title="Overview" aside={<Verdict tone={tone}>{text}</Verdict>}>
      {problems.map((problem) => (
        <Problem key={problem} text={problem} />
      ))}
      {forbidden.length > 0 && !pods.forbidden && (
        <p class="missing" role="note">
          You may not list {forbidden.join(", ")}. Their problems are not shown.
        </p>
      )}
      <div class="tiles">
        <Tile name="Nodes" kind="nodes" list={nodes} failing={failing} sort="Status" />
        <Tile name="Pods" kind="pods" list={pods} failing={failing} sort="Status" />
        <Tile name="Deployments" kind="deployments.apps" list={deployments} failing={failing} sort="Ready" />
        <Tile name="StatefulSets" kind="statefulsets.apps" list={statefulSets} failing={failing} sort="Ready" />
        <Tile name="DaemonSets" kind="daemonsets.apps" list={daemonSets} failing={failing} />
        <Tile name="Jobs" kind="jobs.batch" list={jobs} failing={failing} sort="Status" />
      </div>
      <div class="columns">
        <div class="stack">
          <RunsCard />
          {verdicts.length > 0 && (
            <Card title="Guarded rollouts that failed">
              <GuardList verdicts={verdicts} />
            </Card>
          )}
          {found.length > 0 && (
            <Card title={moment ? "What was wrong" : "What is wrong"}>
              <TroubleList troubles={found} />
            </Card>
          )}
          {notes.length > 0 && (
            <Card title="Services without pods">
              <TroubleList troubles={notes} />
            </Card>
          )}
          {canRead("/troupe/events") && (
            <Card title="Last changes by people" aside={<a href={href({ path: "/changes" })}>All changes</a>}>
              <Boundary>
                <RecentChanges />
              </Boundary>
            </Card>
          )}
        </div>
        <div class="stack">
          {nodes.objects.length > 0 && (
            <Nodes nodes={nodes.objects} pods={pods.forbidden || !pods.loaded ? null : pods.objects} />
          )}
          {members && <ControlPlane members={members} />}
          {warnings.objects.length > 0 && (
            <Card title="Last warnings" aside={<a href={href({ path: listPath("events") })}>All events</a>}>
              <EventList events={warnings.objects} first={3} withObjects />
            </Card>
          )}
        </div>
      </div>
    </View>
  );
}
