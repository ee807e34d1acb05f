import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Row } from "../api/follow";
import { title } from "../api/objects";
import { useCluster } from "../shell/context";
import { Badge } from "../ui";
import { useClock } from "../ui/age";
import type { Field } from "./cells";
import { ROW_HEIGHT, useWindow } from "./use-window";

const WIDEST_CHARACTERS = 50;
const NARROW_CHARACTERS = 24;

/** As in the style sheets. */
export const isNarrow = () => window.innerWidth <= 760;

interface Props {
  label: string;
  rows: Row[];
  fields: Field[];
  /** the field whose text is the link of a row */
  linked: Field | undefined;
  linkOf: (row: Row) => string;
  sorted: { by: string; isDescending: boolean };
  sortBy: (field: string) => void;
}

/** The width of each column in pixels. It comes from all rows, so that it stays the same while they scroll. */
function widthsOf(fields: Field[], rows: Row[]): number[] {
  return fields.map(({ name, text, tone }, index) => {
    const longest = rows.reduce((max, row) => Math.max(max, text(row, null).length), 0);
    const widest = index === 0 && isNarrow() ? NARROW_CHARACTERS : WIDEST_CHARACTERS;
    return Math.ceil(Math.max(name.length * 7.5 + 14, Math.min(longest + 1, widest) * (tone ? 8 : 7.5) + (tone ? 16 : 0)) + 24);
  });
}

interface LineProps extends Pick<Props, "fields" | "linked"> {
  row: Row;
  index: number;
  isTabStop: boolean;
  link: string;
  now: number | null;
  move: { current: (event: KeyboardEvent, from: number) => void };
}

/** A row. Scrolling does not draw it again. */
function Line({ row, index, isTabStop, link, fields, linked, now, move }: LineProps) {
  return useMemo(() => {
    const content = (field: Field, text: string) => {
      if (field === linked) {
        return (
          <a href={link} tabIndex={isTabStop ? 0 : -1} onKeyDown={(event) => move.current(event, index)}>
            {text || row.metadata.name}
          </a>
        );
      }
      if (text === "<none>" || text === "<unknown>") return <span class="muted">{text}</span>;
      return field.tone && text !== "" ? <Badge tone={field.tone(row)}>{text}</Badge> : text;
    };
    return (
      <tr aria-rowindex={index + 2}>
        {fields.map((field) => {
          const text = field.text(row, now);
          return (
            <td key={field.name} title={text.length > NARROW_CHARACTERS ? text : undefined}>
              {content(field, text)}
            </td>
          );
        })}
      </tr>
    );
  }, [row, index, isTabStop, link, fields, linked, now, move]);
}

/** A table that draws only the rows in view. It is one stop for the tab key, and the arrow keys go through its rows. */
export function Rows({ label, rows, fields, linked, linkOf, sorted, sortBy }: Props) {
  const clock = useClock(1000);
  const now = useCluster().moment === null ? clock - (clock % 1000) : null;
  const box = useRef<HTMLDivElement>(null);
  const [active, setActive] = useState(0);
  const wantsFocus = useRef(false);
  const widths = useMemo(() => widthsOf(fields, rows), [fields, rows]);
  const { first, last, topRow, scrollTo } = useWindow(box, rows.length);
  const tabStop = active >= first && active < last ? active : topRow;

  useLayoutEffect(() => {
    // A row that is far away is drawn only after the box has scrolled to it.
    if (!wantsFocus.current || tabStop !== Math.min(active, rows.length - 1)) return;
    wantsFocus.current = false;
    box.current?.querySelector<HTMLElement>('a[tabindex="0"]')?.focus();
  });
  const move = (event: KeyboardEvent, from: number) => {
    const page = Math.floor((box.current?.clientHeight ?? 0) / ROW_HEIGHT) - 1;
    const step = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -rows.length, End: rows.length }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const to = Math.max(0, Math.min(rows.length - 1, from + step));
    if (to === from) return;
    if (to < first || to >= last) scrollTo(to);
    wantsFocus.current = true;
    setActive(to);
  };
  const latestMove = useRef(move);
  latestMove.current = move;
  const undrawn = { "--above": `${first * ROW_HEIGHT}px`, "--below": `${(rows.length - last) * ROW_HEIGHT}px` };
  return (
    <div class={rows.length * ROW_HEIGHT > window.innerHeight ? "rows long" : "rows"} ref={box}>
      <table aria-label={label} aria-rowcount={rows.length + 1} style={{ minWidth: `${widths.reduce((a, b) => a + b, 0)}px` }}>
        <thead>
          <tr aria-rowindex={1}>
            {fields.map(({ name, description }, index) => (
              <th
                key={name}
                scope="col"
                style={{ width: `${widths[index]}px` }}
                aria-sort={sorted.by !== name ? undefined : sorted.isDescending ? "descending" : "ascending"}
              >
                <button type="button" title={description} onClick={() => sortBy(name)}>
                  {name}
                </button>
              </th>
            ))}
          </tr>
        </thead>
        <tbody style={undrawn}>
          {rows.slice(first, last).map((row, offset) => (
            <Line
              key={title(row)}
              row={row}
              index={first + offset}
              isTabStop={first + offset === tabStop}
              link={linkOf(row)}
              fields={fields}
              linked={linked}
              now={now}
              move={latestMove}
            />
          ))}
        </tbody>
      </table>
    </div>
  );
}
