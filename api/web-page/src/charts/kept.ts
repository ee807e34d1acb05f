import { order } from "../api/objects";

/** What /troupe/usage answers. */
export interface KeptUsage {
  stepSeconds: number;
  series: { metric: string; labels?: Record<string, string | undefined>; points: [number, number][] }[];
  missing?: { node: string; reason?: string }[];
}

/** Lines over the same times, in seconds. A null breaks a line. */
export interface Curves {
  times: number[];
  lines: { name: string; values: (number | null)[]; last: number; highest: number; note?: string }[];
}

const nameOf = ({ pod, claim, route, service, node }: Record<string, string | undefined> = {}) =>
  claim ?? ([route, service].filter(Boolean).join(" → ") || (pod ?? node ?? ""));

/** A line for each pod, claim, route or node, by name. A pod has the sum of its containers, and their worst throttling. */
export function curvesOf(usage: KeptUsage, metric: string): Curves {
  return curvesBy({ ...usage, series: usage.series.filter((one) => one.metric === metric) }, ({ labels }) => nameOf(labels));
}

/** A line for each name that `lineOf` gives to the series. */
export function curvesBy({ stepSeconds, series }: KeptUsage, lineOf: (one: KeptUsage["series"][number]) => string): Curves {
  const byName = new Map<string, Map<number, number>>();
  let [first, last] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const one of series.filter(({ points }) => points.length > 0)) {
    const steps = byName.get(lineOf(one)) ?? new Map<number, number>();
    byName.set(lineOf(one), steps);
    for (const [time, value] of one.points) {
      const step = Math.floor(time / stepSeconds);
      const known = steps.get(step) ?? 0;
      steps.set(step, one.metric === "throttled" ? Math.max(known, value) : known + value);
      [first, last] = [Math.min(first, step), Math.max(last, step)];
    }
  }
  const all = Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => first + index);
  const lines = [...byName].map(([name, steps]) => ({
    name,
    values: all.map((step) => steps.get(step) ?? null),
    last: steps.get(Math.max(...steps.keys())) ?? 0,
    highest: Math.max(...steps.values()),
  }));
  return { times: all.map((step) => step * stepSeconds), lines: lines.sort((a, b) => order(a.name, b.name)) };
}

export const totalOf = (values: (number | null)[]) => values.reduce<number>((sum, value) => sum + (value ?? 0), 0);

/** The places of marks from 0 to 1, without those that would cover the one before. `more` counts these. */
export function spread(places: number[], gap: number): { index: number; place: number; more: number }[] {
  const shown: ReturnType<typeof spread> = [];
  places.forEach((place, index) => {
    const before = shown.at(-1);
    if (before && place - before.place < gap) before.more++;
    else shown.push({ index, place, more: 0 });
  });
  return shown;
}
