import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Api } from "../api/api";
import { type LogChoice, readLog } from "./log";
import { containers, type KubeObject, pathOf } from "../api/objects";

/** Lines are shown together this often. */
const REDRAW_MILLIS = 250;
/** Older lines are dropped. */
const MOST_LINES = 20_000;
const AMOUNTS = [100, 1000, 10_000];

/** Lines that were shown together. A screen reader reads only new parts. */
interface Part {
  id: number;
  lines: string[];
}

function newest(parts: Part[]): Part[] {
  let lines = 0;
  const start = parts.findLastIndex((part) => {
    lines += part.lines.length;
    return lines > MOST_LINES;
  });
  return parts.slice(Math.min(start + 1, parts.length - 1));
}

function useLog(api: Api, pod: KubeObject, choice: LogChoice) {
  const [parts, setParts] = useState<Part[]>([]);
  const [problem, setProblem] = useState("");
  const path = pathOf(pod);
  useEffect(() => {
    setParts([]);
    setProblem("");
    const end = new AbortController();
    let fresh: string[] = [];
    let id = 0;
    const show = () => {
      if (fresh.length === 0) return;
      const part = { id: id++, lines: fresh.slice(-MOST_LINES) };
      fresh = [];
      setParts((now) => newest([...now, part]));
    };
    const timer = setInterval(show, REDRAW_MILLIS);
    void readLog(
      api,
      path,
      choice,
      end.signal,
      (line) => fresh.push(line),
      (reason) => setProblem(reason ?? ""),
    );
    return () => {
      end.abort();
      clearInterval(timer);
    };
  }, [api, path, choice]);
  return { parts, problem };
}

/** The log of one of a pod's containers. */
export function Log({ api, pod }: { api: Api; pod: KubeObject }) {
  const names = containers(pod);
  const [choice, setChoice] = useState<LogChoice>({ container: names[0] ?? "", previous: false, follow: true, lines: 1000 });
  const { parts, problem } = useLog(api, pod, choice);
  const text = useRef<HTMLPreElement>(null);
  const atEnd = useRef(true);
  useLayoutEffect(() => {
    if (parts.length > 0 && text.current && atEnd.current) text.current.scrollTop = text.current.scrollHeight;
  }, [parts]);
  const scrolled = ({ currentTarget: { scrollTop, clientHeight, scrollHeight } }: { currentTarget: HTMLElement }) => {
    atEnd.current = scrollTop + clientHeight > scrollHeight - 10;
  };
  return (
    <>
      <div class="choices">
        <ContainerChoice names={names} name={choice.container} choose={(container) => setChoice({ ...choice, container })} />
        <label>
          Last{" "}
          <select value={choice.lines} onChange={(event) => setChoice({ ...choice, lines: Number(event.currentTarget.value) })}>
            {AMOUNTS.map((amount) => (
              <option key={amount} value={amount}>
                {amount}
              </option>
            ))}
          </select>{" "}
          lines
        </label>
        <label>
          <input
            type="checkbox"
            checked={choice.follow}
            disabled={choice.previous}
            onChange={(event) => setChoice({ ...choice, follow: event.currentTarget.checked })}
          />{" "}
          Follow
        </label>
        <label>
          <input
            type="checkbox"
            checked={choice.previous}
            onChange={({ currentTarget: { checked } }) => setChoice({ ...choice, previous: checked, follow: !checked })}
          />{" "}
          Previous run
        </label>
      </div>
      <p role="status" class="problem">
        {problem}
      </p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it */}
      <pre class="log" role="log" aria-label={`Log of ${choice.container}`} tabIndex={0} ref={text} onScroll={scrolled}>
        {parts.map(({ id, lines }) => (
          <span key={id}>{`${lines.join("\n")}\n`}</span>
        ))}
      </pre>
    </>
  );
}

interface Choice {
  names: string[];
  name: string;
  choose: (name: string) => void;
}

export function ContainerChoice({ names, name, choose }: Choice) {
  return (
    <label>
      Container{" "}
      <select value={name} onChange={(event) => choose(event.currentTarget.value)}>
        {names.map((one) => (
          <option key={one}>{one}</option>
        ))}
      </select>
    </label>
  );
}
