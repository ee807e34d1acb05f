import { kindByKey, kindKey, pathOf } from "../api/discovery";
import { type ObjectProps, selectorText } from "../api/objects";
import { usePodsOf } from "../logs/pods-of";
import { useCluster } from "../shell/context";
import { Empty, Problem } from "../ui";
import { boundsOf, cpu, type Resource } from "./bounds";
import { Chart } from "./chart";
import type { Scale } from "./plot";
import { SAMPLE_SECONDS, useSamples } from "./samples";
import { memory, quantity } from "./usage";
import "./charts.css";

const CPU: Scale = { format: cpu, steps: [-4, -3, -2, -1, 0, 1, 2, 3].flatMap((power) => [1, 2, 5].map((n) => n * 10 ** power)) };
const MEMORY: Scale = { format: memory, steps: Array.from({ length: 40 }, (_, power) => 1024 * 2 ** power) };

/** The CPU and memory that a node, a pod or the pods of a workload use. */
export default function UsageCharts({ kind, object }: ObjectProps) {
  const { kinds, moment, can } = useCluster();
  const { namespace, name } = object.metadata;
  const isOne = ["nodes", "pods"].includes(kindKey(kind));
  const metrics = kindByKey(kinds, `${kindKey(kind) === "nodes" ? "nodes" : "pods"}.metrics.k8s.io`);
  const labelSelector = selectorText(object);
  if (moment !== null) return <Empty>The history has no use of CPU and memory. It is measured only in the present.</Empty>;
  if (!metrics) return <Empty>This cluster does not measure CPU and memory.</Empty>;
  if (!can(isOne ? "get" : "list", metrics, namespace)) return <Empty>You may not read the use of CPU and memory.</Empty>;
  if (!isOne && labelSelector === "") return <Empty>It selects no pods.</Empty>;
  const path = isOne
    ? pathOf(metrics, namespace, name)
    : `${pathOf(metrics, namespace)}?${new URLSearchParams({ labelSelector })}`;
  return <Charts key={path} kind={kind} object={object} path={path} />;
}

function Charts({ kind, object, path }: ObjectProps & { path: string }) {
  const { samples, state, problem } = useSamples(useCluster().now, path);
  const pods = usePodsOf({ kind, object }).objects;
  const isNode = kindKey(kind) === "nodes";
  const lines = (resource: Resource) => {
    const bounds = boundsOf(pods, resource);
    const allocatable = quantity(object.status?.allocatable?.[resource] ?? "0") || null;
    return isNode ? { ...bounds, limit: allocatable, limitName: "Allocatable" } : { ...bounds, limitName: "Limit" };
  };
  const [first] = samples;
  const isCurrent = state === "measured";
  return (
    <div class="usage-charts">
      <Problem text={problem} />
      {first ? (
        <>
          <Chart title="CPU" field="cores" scale={CPU} {...{ samples, isCurrent }} {...lines("cpu")} />
          <Chart title="Memory" field="bytes" scale={MEMORY} {...{ samples, isCurrent }} {...lines("memory")} />
          <p class="muted">
            {!isNode && kindKey(kind) !== "pods" && "The sum of its pods. "}
            1000m is one core. The cluster keeps no history of these figures. This page has read them every {SAMPLE_SECONDS}{" "}
            seconds since {new Date(first.time * 1000).toLocaleTimeString(undefined, { hourCycle: "h23" })}, and keeps an hour
            while it is open.
          </p>
        </>
      ) : (
        problem === "" && (
          <Empty>{state === "loading" ? "Loading…" : "Nothing is measured yet. Only what runs has figures."}</Empty>
        )
      )}
    </div>
  );
}
