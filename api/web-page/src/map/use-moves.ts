import type { RefObject } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { type Dot, type Move, movesBetween, type Vacancy } from "./placement";

const MAX_FLIGHTS = 40;
const MAX_LISTED = 8;
const FLIGHT: KeyframeAnimationOptions = { duration: 900, easing: "ease-in-out" };

export type SeenMove = Move & { time: number };

/** Lets a copy of each new pod fly in from the node of the pod that it replaces. A node's card would cut off the pod itself. */
function fly(map: HTMLElement, moves: Move[]): void {
  if (matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  const find = (key: string, value: string) => map.querySelector(`[data-${key}="${CSS.escape(value)}"]`);
  const flights = moves.slice(0, MAX_FLIGHTS).map(({ from, to }) => {
    const pod = find("pod", to.uid);
    return {
      pod,
      start: (find("pod", from.uid) ?? find("node", from.node))?.getBoundingClientRect(),
      end: pod?.getBoundingClientRect(),
    };
  });
  for (const { pod, start, end } of flights) {
    if (!pod || !start || !end) continue;
    const copy = document.createElement("span");
    copy.className = `${pod.className} flying`;
    copy.textContent = pod.textContent;
    copy.ariaHidden = "true";
    map.append(copy);
    const path = [
      `${start.x + (start.width - end.width) / 2}px ${start.y + (start.height - end.height) / 2}px`,
      `${end.x}px ${end.y}px`,
    ];
    copy.animate({ translate: path }, FLIGHT).onfinish = () => copy.remove();
  }
}

/**
 * The last moves that were seen on the map, the newest first.
 *
 * @param dots null while they are read
 * @param moment null for the present
 */
export function useMoves(map: RefObject<HTMLElement | null>, dots: Dot[] | null, moment: Date | null): SeenMove[] {
  const last = useRef({ dots: [] as Dot[], time: 0, vacancies: [] as Vacancy[] });
  const [seen, setSeen] = useState<SeenMove[]>([]);
  useLayoutEffect(() => {
    if (dots === null) return;
    const time = moment?.getTime() ?? Date.now();
    const isBackwards = time < last.current.time;
    const { moves, vacancies } = isBackwards
      ? { moves: [], vacancies: [] }
      : movesBetween(last.current.dots, dots, last.current.vacancies, time);
    last.current = { dots, time, vacancies };
    if (isBackwards) setSeen([]);
    if (moves.length === 0 || !map.current) return;
    fly(map.current, moves);
    setSeen((earlier) => [...moves.map((move) => ({ ...move, time })), ...earlier].slice(0, MAX_LISTED));
  }, [dots]);
  return seen;
}
