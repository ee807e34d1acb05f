import { useEffect, useState } from "preact/hooks";
import { useCluster } from "../shell/context";
import { duration } from "./duration";

/** The chosen moment in milliseconds. In the present it goes on, in steps of this length. */
export function useClock(stepMillis: number): number {
  const { moment } = useCluster();
  const [, setTicks] = useState(0);
  useEffect(() => {
    if (moment !== null) return;
    const timer = setInterval(() => setTicks((ticks) => ticks + 1), stepMillis);
    return () => clearInterval(timer);
  }, [moment, stepMillis]);
  return moment?.getTime() ?? Date.now();
}

/** How long before the chosen moment something happened. */
export function Age({ time }: { time: string | Date | null | undefined }) {
  const now = useClock(5000);
  const date = new Date(time ?? Number.NaN);
  if (Number.isNaN(date.getTime())) return null;
  return (
    <time dateTime={date.toISOString()} title={date.toString()}>
      {duration(now - date.getTime())}
    </time>
  );
}
