import { useEffect, useState } from "preact/hooks";
import { type Api, pause, Refusal, reason } from "../api/api";
import { type Metrics, type Usage, usages } from "./usage";

export interface Sample extends Usage {
  /** in seconds */
  time: number;
}

export const SAMPLE_SECONDS = 5;
const KEPT_SECONDS = 3600;
/** So many charts go on when their tab is left. */
const MAX_RECORDINGS = 4;

/** What a node, a pod or a list of pods uses in all; null if nothing is measured. */
export function total(answer: Metrics | { items: Metrics[] }): Usage | null {
  const all = usages("items" in answer ? answer.items : [answer]).map(([, usage]) => usage);
  return all.length === 0 ? null : all.reduce((a, b) => ({ cores: a.cores + b.cores, bytes: a.bytes + b.bytes }));
}

export const withSample = (samples: Sample[], sample: Sample) => [
  ...samples.filter(({ time }) => time > sample.time - KEPT_SECONDS && time < sample.time),
  sample,
];

/** The times and values of a chart. A null breaks the line where samples are missing. */
export function series(samples: Sample[], field: keyof Usage): [number[], (number | null)[]] {
  const points = samples.flatMap((sample, index): [number, number | null][] => {
    const isAfterGap = sample.time - (samples[index - 1] ?? sample).time > 4 * SAMPLE_SECONDS;
    const point: [number, number] = [sample.time, sample[field]];
    return isAfterGap ? [[sample.time - SAMPLE_SECONDS, null], point] : [point];
  });
  return [points.map(([time]) => time), points.map(([, value]) => value)];
}

interface Recording {
  samples: Sample[];
  state: "loading" | "measured" | "unmeasured";
  problem: string;
  end: AbortController;
  changed?: (() => void) | undefined;
}

/** By path, with the one that was shown last at the end. */
const recordings = new Map<string, Recording>();

async function record(api: Api, path: string, recording: Recording): Promise<void> {
  const { signal } = recording.end;
  while (!signal.aborted) {
    let usage: Usage | null = null;
    try {
      usage = total(await api.json(path, signal));
      recording.problem = "";
    } catch (failure) {
      const isMissing = failure instanceof Refusal && (failure.code === 404 || failure.code === 503);
      recording.problem = isMissing ? "" : reason(failure);
      // Nobody waits for a pod that is gone.
      if (failure instanceof Refusal && recording.changed === undefined) recording.end.abort();
    }
    if (usage) recording.samples = withSample(recording.samples, { ...usage, time: Date.now() / 1000 });
    recording.state = usage ? "measured" : "unmeasured";
    recording.changed?.();
    await pause(SAMPLE_SECONDS * 1000, signal);
  }
}

/** The samples of a path of `metrics.k8s.io`, which itself has only the present. */
export function useSamples(api: Api, path: string): Pick<Recording, "samples" | "state" | "problem"> {
  const [, setChanges] = useState(0);
  useEffect(() => {
    const known = recordings.get(path);
    const isRunning = known !== undefined && !known.end.signal.aborted;
    const recording: Recording = isRunning
      ? known
      : { samples: known?.samples ?? [], state: "loading", problem: "", end: new AbortController() };
    recording.changed = () => setChanges((changes) => changes + 1);
    recordings.delete(path);
    recordings.set(path, recording);
    if (!isRunning) void record(api, path, recording);
    for (const [oldest, { end }] of [...recordings].slice(0, -MAX_RECORDINGS)) {
      end.abort();
      recordings.delete(oldest);
    }
    return () => {
      recording.changed = undefined;
    };
  }, [api, path]);
  return recordings.get(path) ?? { samples: [], state: "loading", problem: "" };
}
