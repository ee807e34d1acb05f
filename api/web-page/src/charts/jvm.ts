import type { Container, KubeObject } from "../api/objects";
import { type Curves, curvesBy, curvesOf, type KeptUsage } from "./kept";
import type { Scale } from "./plot";
import { COUNT, MEMORY, SHARE } from "./scales";
import { quantity } from "./usage";

const LINES: Record<string, string> = {
  memory: "Container memory",
  heap: "Heap used",
  heapCommitted: "Heap committed",
  heapMax: "Maximal heap",
};

const FIGURES: [metric: string, name: string, scale: Scale][] = [
  ["metaspace", "Metaspace", MEMORY],
  ["threads", "Threads", COUNT],
  ["gc", "Time in garbage collection", SHARE],
];

export const JVM_METRICS = [...Object.keys(LINES), ...FIGURES.map(([metric]) => metric)].join();

/** A maximal heap of more than so many limits is not drawn, since it would press the limit and all other lines to the axis. */
const MAX_LIMITS = 4;

export interface Jvm {
  container: string;
  limit: number | null;
  curves: Curves;
  figures: { name: string; text: string }[];
}

/** That of the container, or else that of the whole pod. */
function limitOf({ spec = {} }: KubeObject, container: string): number | null {
  const own = [...(spec.containers ?? []), ...(spec.initContainers ?? [])].find(({ name }) => name === container);
  const limit = own?.resources?.limits?.memory ?? (spec as Pick<Container, "resources">).resources?.limits?.memory;
  return quantity(limit ?? "0") || null;
}

function jvmOf(usage: KeptUsage, container: string, limit: number | null): Jvm {
  const series = usage.series.filter(({ labels }) => labels?.container === container);
  const drawn = series.filter(({ metric }) => metric in LINES);
  const { times, lines } = curvesBy({ ...usage, series: drawn }, ({ metric }) => LINES[metric] ?? metric);
  const fitted = lines.map((line) =>
    line.name === LINES.heapMax && limit !== null && line.last > MAX_LIMITS * limit
      ? { ...line, values: line.values.map(() => null), note: "far above the chart" }
      : line,
  );
  const figures = FIGURES.flatMap(([metric, name, { format }]) =>
    curvesOf({ ...usage, series }, metric).lines.map(({ last, highest }) => ({
      name,
      text: `${format(last)}, highest ${format(highest)}`,
    })),
  );
  return { container, limit, curves: { times, lines: fitted }, figures };
}

/** The containers of a pod in which its node has recorded a JVM. */
export function jvmsOf(usage: KeptUsage, pod: KubeObject): Jvm[] {
  const ofJvms = usage.series.filter(({ metric, points }) => metric.startsWith("heap") && points.length > 0);
  const containers = new Set(ofJvms.flatMap(({ labels }) => labels?.container ?? []));
  return [...containers].sort().map((container) => jvmOf(usage, container, limitOf(pod, container)));
}
