import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Row } from "../api/follow";
import { title } from "../api/objects";
import { useCluster } from "../shell/context";
import { Badge } from "../ui";
import { useClock } from "../ui/age";
import { type Field, windowOf } from "./cells";

/** As in lists.css. */
const ROW_HEIGHT = 34;
const WIDEST_CHARACTERS = 50;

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
    const longest = rows.reduce((most, row) => Math.max(most, text(row, null).length), 0);
    const widest = index === 0 && isNarrow() ? 24 : WIDEST_CHARACTERS;
    return Math.ceil(Math.max(name.length * 7.5 + 14, Math.min(longest + 1, widest) * (tone ? 8 : 7.5) + (tone ? 16 : 0)) + 24);
  });
}

/** A table that draws only the rows in view. It is one stop for the tab key, and the arrow keys go through its rows. */
export function Rows({ label, rows, fields, linked, linkOf, sorted, sortBy }: Props) {
  const clock = useClock(1000);
  const now = useCluster().moment === null ? clock : null;
  const box = useRef<HTMLDivElement>(null);
  const [topRow, setTopRow] = useState(0);
  const [active, setActive] = useState(0);
  const wantsFocus = useRef(false);
  const widths = useMemo(() => widthsOf(fields, rows), [fields, rows]);
  const [first, last] = windowOf(rows.length, topRow * ROW_HEIGHT, window.innerHeight, ROW_HEIGHT);
  const tabStop = active >= first && active < last ? active : Math.min(topRow, last - 1);

  useLayoutEffect(() => {
    if (!wantsFocus.current) return;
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
    if (to < first || to >= last) setTopRow(to);
    wantsFocus.current = true;
    setActive(to);
  };
  const cell = (field: Field, row: Row, index: number) => {
    const text = field.text(row, now);
    if (field === linked) {
      return (
        <a href={linkOf(row)} tabIndex={index === tabStop ? 0 : -1} onKeyDown={(event) => move(event, index)}>
          {text || row.metadata.name}
        </a>
      );
    }
    if (text === "<none>" || text === "<unknown>") return <span class="muted">{text}</span>;
    return field.tone && text !== "" ? <Badge tone={field.tone(row)}>{text}</Badge> : text;
  };
  const undrawn = { "--above": `${first * ROW_HEIGHT}px`, "--below": `${(rows.length - last) * ROW_HEIGHT}px` };
  return (
    <div class="rows" ref={box} onScroll={(event) => setTopRow(Math.floor(event.currentTarget.scrollTop / ROW_HEIGHT))}>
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
            <tr key={title(row)} aria-rowindex={first + offset + 2}>
              {fields.map((field) => (
                <td key={field.name} title={field.text(row, null).length > 24 ? field.text(row, null) : undefined}>
                  {cell(field, row, first + offset)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
