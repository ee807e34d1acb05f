import { type ComponentChildren, options } from "preact";
import { useState } from "preact/hooks";

/** A browser needs seconds to lay out a megabyte of text. */
export const LONGEST_TEXT = 20_000;

function LongText({ text }: { text: string }) {
  const [count, setCount] = useState(1);
  const parts = Array.from({ length: count }, (_, index) => text.slice(index * LONGEST_TEXT, (index + 1) * LONGEST_TEXT));
  const rest = text.length - count * LONGEST_TEXT;
  return (
    <>
      {parts}
      {rest > 0 && (
        <button type="button" class="quiet" onClick={() => setCount(2 * count)}>
          … {rest} more characters
        </button>
      )}
    </>
  );
}

const isLong = (child: unknown): child is string => typeof child === "string" && child.length > LONGEST_TEXT;

/** Lets every element show only the start of a long text, and more on request. Almost any field of an object can have one. */
export function foldLongTexts(): void {
  const next = options.vnode;
  options.vnode = (node) => {
    const children: ComponentChildren[] = Array.isArray(node.props.children) ? node.props.children : [node.props.children];
    if (typeof node.type === "string" && children.some(isLong)) {
      node.props.children = children.map((child) => (isLong(child) ? <LongText text={child} /> : child));
    }
    next?.(node);
  };
}
