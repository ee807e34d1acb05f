import { unanswered } from "../api/collections";
import { lostSince } from "../api/connection";
import { latestTime, recording } from "../api/recording";
import { useStore } from "../api/store";
import { Missing } from "../ui";
import { duration } from "../ui/duration";
import { Icon } from "../ui/icon";
import { useCluster } from "./context";
import { RecordingBanner } from "./recording-banner";
import { go } from "./route";

const stamp = (time: Date) => time.toLocaleString(undefined, { dateStyle: "medium", timeStyle: "long", hourCycle: "h23" });

/** Says whenever the page does not show the present: in the past, and without a connection. */
export function Banners({ isPast, isFinding, missing }: { isPast: boolean; isFinding: boolean; missing: string[] | undefined }) {
  const { moment } = useCluster();
  const lost = useStore(lostSince);
  const isReading = useStore(unanswered) > 0 || isFinding;
  return (
    <div class="banners" aria-busy={isPast && isReading}>
      <div role="status">
        {lost && (
          <p class="banner lost">
            <Icon name="warning" />
            <span>
              <strong>No connection to {recording ? "troupe open" : "the cluster"}</strong> since{" "}
              {lost.toLocaleTimeString(undefined, { hourCycle: "h23" })}. What you see may be out of date. The page keeps trying.
            </span>
          </p>
        )}
      </div>
      {recording && <RecordingBanner recording={recording} />}
      {isPast && (
        <p class="banner past">
          <Icon name="clock" />
          <span>
            <strong>The past{moment && `: ${stamp(moment)}`}</strong>{" "}
            <span class="wide-only">
              {moment && `${duration(latestTime() - moment.getTime())} ${recording ? "before the end" : "ago"}. `}
              {isReading && "Reading…"}
            </span>
          </span>
          <button type="button" onClick={() => go({ at: null, compare: null })}>
            {recording ? "To the end" : "Back to now"}
          </button>
        </p>
      )}
      <Missing notes={missing} />
    </div>
  );
}
