package dev.troupe.persistence.replication.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The effect of an entry, which is the same on all members.
 *
 * @param accepted false for a command that was refused
 * @param refusedJobs for {@link LogCommand.Append}, the places of the jobs whose sequence numbers were not the next ones
 * @param firstRevision that of the first stored row
 */
public record AppliedEntry(LogEntry entry, boolean accepted, Set<Integer> refusedJobs, long firstRevision) {
    /** The rows of the jobs that were stored, in the order of their revisions. */
    public <T> List<T> stored(List<List<T>> jobs) {
        return without(refusedJobs, jobs);
    }

    static <T> List<T> without(Set<Integer> refused, List<List<T>> jobs) {
        List<T> rows = new ArrayList<>(jobs.size());
        for (int job = 0; job < jobs.size(); job++) {
            if (!refused.contains(job)) {
                rows.addAll(jobs.get(job));
            }
        }
        return rows;
    }
}
