import { useMemo, useState } from "preact/hooks";
import { useSome } from "../ui/some";
import { diffLines, folded } from "./line-diff";
import "./diff.css";

const FIRST_LINES = 2000;

/** How two texts differ, line by line. */
export default function Diff({ before, after }: { before: string; after: string }) {
  const [isWhole, setWhole] = useState(false);
  const lines = useMemo(() => diffLines(before, after), [before, after]);
  const [shown, more] = useSome(
    useMemo(() => (isWhole ? lines : folded(lines)), [lines, isWhole]),
    FIRST_LINES,
  );
  if (before === after) return <p class="time-quiet">No line differs.</p>;
  return (
    <div class="diff">
      {shown.map((line, index) => {
        if (typeof line === "number") {
          return (
            <button key={index} type="button" class="diff-fold" onClick={() => setWhole(true)}>
              ⋯ {line} unchanged {line === 1 ? "line" : "lines"}
            </button>
          );
        }
        const Line = line.sign === "+" ? "ins" : line.sign === "-" ? "del" : "div";
        return <Line key={index}>{`${line.sign} ${line.text}`}</Line>;
      })}
      {more}
    </div>
  );
}
