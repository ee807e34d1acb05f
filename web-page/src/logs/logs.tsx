import { useCallback, useMemo, useState } from "preact/hooks";
import { kindByKey } from "../api/discovery";
import { containers, type ObjectProps } from "../api/objects";
import { useCluster } from "../shell/context";
import { go, useRoute } from "../shell/route";
import { Action, Empty, Problem } from "../ui";
import { LateInput } from "../ui/late-input";
import { finder } from "./lines";
import { LogText } from "./log-text";
import { usePodsOf } from "./pods-of";
import { MOST_SOURCES, type Source, sourcesOf } from "./sources";
import { useLines } from "./use-lines";
import "./logs.css";

const AMOUNTS = [100, 1000, 10_000];
/** All containers, in a link. */
const ALL = "*";

/** The log of a pod, or those of all pods of a workload in the order of their times. */
export default function Logs({ kind, object }: ObjectProps) {
  const { kinds, moment, can } = useCluster();
  const pods = kindByKey(kinds, "pods");
  if (moment !== null) return <Empty>The history has no logs. They exist only in the present.</Empty>;
  if (!pods || !can("get", pods, object.metadata.namespace, "log")) return <Empty>You may not read these logs.</Empty>;
  return <Reader key={object.metadata.uid} kind={kind} object={object} />;
}

function Reader({ kind, object }: ObjectProps) {
  const { now } = useCluster();
  const { name } = object.metadata;
  const isPod = kind.kind === "Pod";
  const pods = usePodsOf({ kind, object });
  const names = useMemo(() => [...new Set(pods.objects.flatMap(containers))], [pods.objects]);
  const { container: linked = isPod ? (names[0] ?? "") : ALL, previous, q: search = "" } = useRoute().query;
  const container = linked === ALL ? "" : linked;
  const [follows, setFollows] = useState(true);
  const [amount, setAmount] = useState(1000);
  const choice = useMemo(
    () => ({ previous: !!previous, follow: follows && !previous, lines: amount }),
    [previous, follows, amount],
  );
  const choose = (follow: boolean, isPrevious: boolean) => {
    setFollows(follow);
    go({ previous: isPrevious ? "1" : null }, true);
  };
  const [showsTimes, setShowsTimes] = useState(false);
  const [wraps, setWraps] = useState(true);
  const all = useMemo(() => sourcesOf(pods.objects, container, choice.previous), [pods.objects, container, choice.previous]);
  const sources = useMemo(() => all.slice(0, MOST_SOURCES), [all]);
  const { lines, problem, isLoading } = useLines(now, sources, choice, container);
  const find = useMemo(() => finder(search), [search]);
  const found = useMemo(() => (find ? lines.filter(({ text }) => text.search(find) >= 0) : lines), [lines, find]);
  const namesContainers = container === "" && names.length > 1;
  const nameOf = useCallback(
    (source: Source) => {
      const pod = source.pod.startsWith(`${name}-`) ? source.pod.slice(name.length + 1) : source.pod;
      return [...(isPod ? [] : [pod]), ...(namesContainers ? [source.container] : [])].join("/");
    },
    [name, isPod, namesContainers],
  );
  const download = () => {
    const texts = found.map(({ time, source, text }) => `${time} ${source.pod}/${source.container} ${text}\n`);
    const href = URL.createObjectURL(new Blob(texts, { type: "text/plain" }));
    Object.assign(document.createElement("a"), { href, download: `${name}.log` }).click();
    URL.revokeObjectURL(href);
  };
  const note = () => {
    if (pods.forbidden) return "You may not list the pods.";
    if (!pods.loaded || isLoading) return "Loading…";
    if (lines.length > 0) return "No line matches.";
    if (pods.objects.length === 0) return "There are no pods.";
    if (sources.length > 0) return "No lines.";
    return choice.previous ? "There is no previous run." : "No container has started yet.";
  };
  return (
    <div class="logs">
      <div class="toolbar">
        <LateInput label="Search the log" placeholder="Search the log" value={search} eager commit={(q) => go({ q }, true)} />
        <select
          aria-label="Container"
          value={container}
          onChange={(event) => go({ container: event.currentTarget.value || ALL }, true)}
        >
          {(!isPod || names.length > 1) && <option value="">All containers</option>}
          {names.map((one) => (
            <option key={one}>{one}</option>
          ))}
        </select>
        <select
          aria-label="Lines to begin with"
          value={choice.lines}
          onChange={(event) => setAmount(Number(event.currentTarget.value))}
        >
          {AMOUNTS.map((amount) => (
            <option key={amount} value={amount}>{`Last ${amount} lines`}</option>
          ))}
        </select>
        <Switch name="Follow" isOn={choice.follow} set={(follow) => choose(follow, false)} />
        <Switch name="Previous run" isOn={choice.previous} set={(isOn) => choose(true, isOn)} />
        <Switch name="Times" isOn={showsTimes} set={setShowsTimes} />
        <Switch name="Wrap" isOn={wraps} set={setWraps} />
        <Action act={download} can={found.length > 0}>
          Download
        </Action>
      </div>
      <Problem text={problem || pods.problem} />
      <LogText
        key={JSON.stringify([container, choice, search])}
        label={`Log of ${container || name}`}
        note={note()}
        lines={found}
        {...{ find, showsTimes, nameOf, wraps }}
      />
      <p class="muted">
        {find && `${found.length} of `}
        {lines.length} {lines.length === 1 ? "line" : "lines"}
        {all.length > 1 && ` from ${sources.length} containers`}
        {all.length > sources.length && `, the newest of ${all.length}`}
      </p>
    </div>
  );
}

function Switch({ name, isOn, set }: { name: string; isOn: boolean; set: (isOn: boolean) => void }) {
  return (
    <label>
      <input type="checkbox" checked={isOn} onChange={(event) => set(event.currentTarget.checked)} /> {name}
    </label>
  );
}
