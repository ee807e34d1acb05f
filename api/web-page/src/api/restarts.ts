import type { ContainerStatus, KubeObject } from "./objects";

const SHORTEST_DOUBT_MILLIS = 60_000;
/** A node forgets the crashes of a container that has run for this long. */
const LONGEST_DOUBT_MILLIS = 600_000;

/** The reasons of a container that was found gone, as after a reboot. It has not crashed. */
const LOST = ["Unknown", "ContainerStatusUnknown"];

/** Whether a container runs again after a crash, and has not yet lasted twice as long as the run that crashed. */
function mayCrashAgain({ state, lastState, restartCount = 0 }: ContainerStatus, now: number): boolean {
  const ended = lastState?.terminated;
  if (!state?.running || !ended || LOST.includes(ended.reason ?? "")) return false;
  // A server that ends without an error is only suspect if it does so again.
  if (!ended.exitCode && restartCount < 2) return false;
  const lasted = Date.parse(ended.finishedAt ?? "") - Date.parse(ended.startedAt ?? "") || 0;
  const doubt = Math.min(Math.max(2 * lasted, SHORTEST_DOUBT_MILLIS), LONGEST_DOUBT_MILLIS);
  return now - Date.parse(state.running.startedAt ?? "") < doubt;
}

/** A container of the pod that may only be between two crashes. */
export function restartedContainer({ status }: KubeObject, now: number): ContainerStatus | undefined {
  const mayCrash = (container: ContainerStatus) => mayCrashAgain(container, now);
  return status?.containerStatuses?.find(mayCrash) ?? status?.initContainerStatuses?.find(mayCrash);
}
