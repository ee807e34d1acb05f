import { useEffect, useState } from "preact/hooks";
import { MINUTE, SECOND } from "./scale";

/** How much of the history is played in a second. */
export const SPEEDS = [SECOND, 5 * SECOND, 10 * SECOND, MINUTE, 10 * MINUTE];

let unfinishedViews = 0;

/** Keeps the play from going on while a view still reads its moment. Otherwise a slow view would never show one. */
export function useHoldPlay(isReading: boolean): void {
  useEffect(() => {
    if (!isReading) return;
    unfinishedViews++;
    return () => {
      unfinishedViews--;
    };
  }, [isReading]);
}

/** Goes forward from the moment that is shown, each second, until the present. */
export function usePlay(shown: number | null, move: (time: number) => void) {
  const [isOn, setOn] = useState(false);
  const [speed, setSpeed] = useState(5 * SECOND);
  useEffect(() => {
    if (shown === null) setOn(false);
  }, [shown]);
  useEffect(() => {
    if (!isOn || shown === null) return;
    const timer = setInterval(() => unfinishedViews === 0 && move(shown + speed), SECOND);
    return () => clearInterval(timer);
  }, [isOn, shown, speed]);
  return { isOn, setOn, speed, setSpeed };
}
