import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";

const STEP = 50;

/** The first items of a list, and a button for more if there are any. There may be a hundred thousand. */
export function useSome<T>(items: T[], first: number, step = first): [T[], ComponentChildren] {
  const [count, setCount] = useState(first);
  const rest = items.length - count;
  const more = rest > 0 && (
    <button type="button" class="quiet more" onClick={() => setCount(count + step)}>
      {rest > step ? `Show ${step} more of ${rest}` : `Show ${rest} more`}
    </button>
  );
  return [items.slice(0, count), more];
}

interface Props<T> {
  items: T[];
  first: number;
  class?: string;
  /** an `li` with a key */
  children: (item: T) => ComponentChildren;
}

/** A list that shows its first items, and more on request. */
export function Some<T>({ items, first, class: style = "entries", children }: Props<T>) {
  const [shown, more] = useSome(items, first, STEP);
  return (
    <ul class={style}>
      {shown.map(children)}
      {more && <li>{more}</li>}
    </ul>
  );
}
