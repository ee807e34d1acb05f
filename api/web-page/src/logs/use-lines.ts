import { useEffect, useMemo, useState } from "preact/hooks";
import type { Api } from "../api/api";
import { ansiReader } from "./ansi";
import { hueOf, type Line, lineOf, MAX_CHARACTERS, MAX_LINES, merged } from "./lines";
import { type LogChoice, readLog } from "./log";
import type { Source } from "./sources";

/** Lines are shown together this often. */
const REDRAW_MILLIS = 250;
/** Over HTTP/1.1, as behind `troupe ui`, a browser has six connections for all its tabs. Logs must not hold them. */
const POLL_MILLIS = 1000;

type Choice = Pick<LogChoice, "previous" | "follow" | "lines">;

interface Reader {
  stop: AbortController;
  hue: number;
  /** the container's restarts, as last seen */
  restarts: number | undefined;
  /** the lines that were added from the log of the previous run */
  recovered: Set<string>;
}

const identity = ({ time, text }: Line) => `${time} ${text}`;

const podPath = ({ namespace, pod }: Source) =>
  `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(pod)}`;

/** Reads the logs of a changing set of containers into one list. The lines of a pod stay when it goes. */
export class Collector {
  lines: Line[] = [];
  /** by the keys of the sources; empty for those that are read */
  readonly problems = new Map<string, string>();
  /** why the end of an earlier run could not be read, by the keys of the sources */
  readonly gaps = new Map<string, string>();
  private readonly readers = new Map<string, Reader>();
  private readonly left = new Set<string>();
  private fresh: Line[] = [];
  private freshCharacters = 0;
  private count = 0;
  private started = 0;
  private hasChanged = false;

  constructor(
    private readonly api: Api,
    private readonly choice: Choice,
  ) {}

  read(sources: Source[]): void {
    for (const [key, reader] of this.readers) {
      if (sources.some((source) => source.key === key)) continue;
      reader.stop.abort();
      this.readers.delete(key);
      this.problems.delete(key);
      this.gaps.delete(key);
      if (this.lines.some(({ source }) => source.key === key)) this.left.add(key);
      this.hasChanged = true;
    }
    for (const source of sources) {
      const reader = this.readers.get(source.key);
      if (reader === undefined) this.start(source);
      else if (this.choice.follow && reader.restarts !== source.restarts) void this.recover(source, reader);
    }
  }

  /** Whether there is something new to show. */
  flush(): boolean {
    if (this.fresh.length > 0) this.merge();
    const { hasChanged } = this;
    this.hasChanged = false;
    return hasChanged;
  }

  private merge(): void {
    this.lines = merged(this.lines, this.fresh);
    this.fresh = [];
    this.freshCharacters = 0;
    this.hasChanged = true;
  }

  private start(source: Source): void {
    const { key, container, restarts } = source;
    // A container that comes back among those that are read sends its last lines again.
    if (this.left.delete(key)) this.lines = this.lines.filter((line) => line.source.key !== key);
    const hue = hueOf(this.started++);
    const reader = { stop: new AbortController(), hue, restarts, recovered: new Set<string>() };
    this.readers.set(key, reader);
    const spansOf = ansiReader();
    const add = (raw: string, time: string) => {
      const line = lineOf({ id: this.count++, source, hue, time }, raw, spansOf);
      if (reader.recovered.has(identity(line))) return;
      this.fresh.push(line);
      this.freshCharacters += line.text.length;
      // Timers of a hidden tab run seldom.
      if (this.fresh.length > MAX_LINES || this.freshCharacters > MAX_CHARACTERS) this.merge();
    };
    const failed = (reason: string | null) => {
      this.hasChanged ||= this.problems.get(key) !== (reason ?? "");
      this.problems.set(key, reason ?? "");
    };
    const pollMillis = location.protocol === "https:" ? undefined : POLL_MILLIS;
    void readLog(this.api, podPath(source), { ...this.choice, container, pollMillis }, reader.stop.signal, add, failed);
  }

  /** A container can end and start again between two requests. Its last words are then only in the log of the previous run. */
  private async recover(source: Source, reader: Reader): Promise<void> {
    reader.restarts = source.restarts;
    const { key, container } = source;
    const { signal } = reader.stop;
    const spansOf = ansiReader();
    const read: Line[] = [];
    const add = (raw: string, time: string) =>
      read.push(lineOf({ id: this.count++, source, hue: reader.hue, time }, raw, spansOf));
    const failed = (reason: string | null) => {
      if (reason === null) return;
      this.gaps.set(key, `The last lines of ${source.pod}/${container} before a restart may be missing: ${reason}`);
    };
    const choice = { container, previous: true, follow: false, lines: this.choice.lines };
    await readLog(this.api, podPath(source), choice, signal, add, failed);
    if (signal.aborted) return;
    const known = new Set([...this.lines, ...this.fresh].filter((line) => line.source.key === key).map(identity));
    const missed = read.filter((line) => !known.has(identity(line)));
    reader.recovered = new Set(missed.map(identity));
    this.fresh = this.fresh.concat(missed);
    this.merge();
  }
}

/** @param subject the lines begin anew when it changes */
export function useLines(api: Api, sources: Source[], { previous, follow, lines }: Choice, subject: string) {
  const collector = useMemo(() => new Collector(api, { previous, follow, lines }), [api, previous, follow, lines, subject]);
  const [, setRedraws] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => collector.flush() && setRedraws((redraws) => redraws + 1), REDRAW_MILLIS);
    return () => {
      clearInterval(timer);
      collector.read([]);
    };
  }, [collector]);
  useEffect(() => collector.read(sources), [collector, sources]);
  const problem = [...new Set([...collector.problems.values(), ...collector.gaps.values()])]
    .filter((text) => text !== "")
    .join("; ");
  return { lines: collector.lines, problem, isLoading: collector.problems.size < sources.length };
}
