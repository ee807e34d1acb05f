package dev.troupe.workload.statefulset.plan;

import dev.troupe.api.ResourceKey;
import dev.troupe.workload.plan.PendingPodLimit;
import dev.troupe.workload.plan.PodSummary;
import dev.troupe.workload.revision.plan.Revision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next actions of a StatefulSet, including the replacement of its pods. A replacement has the same name, so
 * it is created only when the old pod is gone.
 *
 * <p>An ordered set does one thing at a time: it starts a pod only when all pods with lower ordinals are available, and
 * stops the one with the highest ordinal first. A parallel set starts and stops pods at once. An update stops up to
 * {@code maxUnavailable} pods; an ordered set then waits until all are back, and a parallel set goes on with each that is.
 *
 * <p>An ordered set does not wait for an outdated pod that is stuck, but replaces it (ADR 42).
 *
 * @param pods its pods, including those to be adopted
 * @param again when a failed or stuck pod may be replaced, null if there is none to wait for
 */
public record StatefulSetPlan(
        List<StatefulAction> actions,
        List<StatefulPod> pods,
        @Nullable Duration again) {
    /** How long an outdated pod that shows no error may take to become ready for the first time. */
    private static final Duration FIRST_READINESS = Duration.ofMinutes(5);

    /**
     * The revisions of a set.
     *
     * @param current the one before the update; the same as {@code update} if there is no update
     * @param update the one of the current template
     */
    public record Revisions(Revision current, Revision update) {}

    /**
     * @param all the pods that the set owns, and orphans that match its selector
     * @param claims the claims in the set's namespace
     * @param notBefore when a failed pod with this name may be replaced
     * @param abandoned the names of stuck pods that were deleted, and have no successor yet
     */
    public static StatefulSetPlan decide(
            StatefulSetFacts set,
            Collection<StatefulPod> all,
            Map<ResourceKey, ClaimFacts> claims,
            Revisions revisions,
            Function<String, Instant> notBefore,
            Set<String> abandoned,
            Instant now) {
        List<StatefulAction> membership = new ArrayList<>();
        List<StatefulPod> pods = new ArrayList<>();
        for (StatefulPod each : all) {
            PodSummary pod = each.pod();
            boolean member = each.ordinal() >= 0 && set.selector().matches(pod.labels());
            boolean orphan = pod.controllerUid().isEmpty();
            if (member) {
                pods.add(each);
            }
            if (!set.terminating() && orphan == member && !pod.terminating()) {
                membership.add(orphan ? new StatefulAction.Adopt(pod) : new StatefulAction.Release(pod));
            }
        }
        if (set.terminating() || !membership.isEmpty()) {
            return new StatefulSetPlan(membership, pods, null);
        }
        Round round = new Round(set, pods, claims, revisions, notBefore, abandoned, now);
        return new StatefulSetPlan(round.actions(), pods, round.again);
    }

    /** Whether there are no actions. */
    public boolean quiet() {
        return actions.isEmpty();
    }

    /** The failed pods that are replaced. */
    public List<PodSummary> failed() {
        return actions.stream()
                .map(action -> action instanceof StatefulAction.Delete(PodSummary pod) ? pod : null)
                .filter(pod -> pod != null && pod.phase().equals("Failed"))
                .toList();
    }

    /** The names of the stuck pods that are deleted. */
    public List<String> abandoned() {
        return actions.stream()
                .flatMap(action -> action instanceof StatefulAction.Abandon(PodSummary pod)
                        ? Stream.of(pod.key().name())
                        : Stream.empty())
                .toList();
    }

    /** Collects the actions that are possible now. */
    private static final class Round {
        private final StatefulSetFacts set;
        private final Map<Integer, StatefulPod> pods = new TreeMap<>();
        private final Map<ResourceKey, ClaimFacts> claims;
        private final Revisions revisions;
        private final Function<String, Instant> notBefore;
        private final Set<String> abandoned;
        private final Instant now;
        private @Nullable Duration again;
        private final List<StatefulAction> actions = new ArrayList<>();

        Round(
                StatefulSetFacts set,
                List<StatefulPod> pods,
                Map<ResourceKey, ClaimFacts> claims,
                Revisions revisions,
                Function<String, Instant> notBefore,
                Set<String> abandoned,
                Instant now) {
            this.set = set;
            pods.forEach(pod -> this.pods.put(pod.ordinal(), pod));
            this.claims = claims;
            this.revisions = revisions;
            this.notBefore = notBefore;
            this.abandoned = abandoned;
            this.now = now;
        }

        List<StatefulAction> actions() {
            // Before a pod is deleted, its claims must have the owner that decides about them.
            for (StatefulPod pod : pods.values()) {
                Claims.misowned(set, pod, claims).forEach(claim -> actions.add(new StatefulAction.Own(claim, pod)));
            }
            if (actions.isEmpty() && replicasMayGoOn() && surplusMayGoOn() && set.rolling()) {
                Integer maxUnavailable = set.maxUnavailable();
                if (maxUnavailable == null) {
                    updateOne();
                } else {
                    updateUpTo(maxUnavailable);
                }
            }
            return actions;
        }

        /** Starts missing pods and replaces finished ones. Returns whether surplus pods may be stopped now. */
        private boolean replicasMayGoOn() {
            int room = PendingPodLimit.room(set.object(), pods.values().stream().map(StatefulPod::pod));
            for (int ordinal = set.start(); set.includes(ordinal); ordinal++) {
                if (!pods.containsKey(ordinal) && room-- == 0) {
                    return set.parallel();
                }
                if (!replicaIsFine(ordinal) && !set.parallel()) {
                    return false;
                }
            }
            return true;
        }

        private boolean replicaIsFine(int ordinal) {
            StatefulPod each = pods.get(ordinal);
            if (each == null) {
                if (!Claims.outgoing(set, ordinal, claims)) {
                    actions.add(new StatefulAction.Create(ordinal, revision(ordinal)));
                }
                return false;
            }
            PodSummary pod = each.pod();
            if (pod.finished()) {
                if (!pod.terminating() && mayBeReplaced(pod)) {
                    actions.add(new StatefulAction.Delete(pod));
                }
                return false;
            }
            if (isStuck(each)) {
                actions.add(new StatefulAction.Abandon(pod));
                return false;
            }
            if (pod.phase().equals("Pending")
                    && !Claims.missing(set, ordinal, claims).isEmpty()) {
                actions.add(new StatefulAction.Claim(each));
            }
            if (!pod.key().name().equals(pod.labels().get(StatefulPod.NAME))) {
                actions.add(new StatefulAction.Identify(each));
            }
            return each.available(set, now);
        }

        /** Whether a finished pod may be replaced; pods that fail repeatedly must wait. */
        private boolean mayBeReplaced(PodSummary pod) {
            return !pod.phase().equals("Failed")
                    || hasCome(notBefore.apply(pod.key().name()));
        }

        /** Whether the pod keeps the set from the very update that would replace it. A parallel set does not wait. */
        private boolean isStuck(StatefulPod each) {
            PodSummary pod = each.pod();
            if (set.parallel() || !isOutdated(each) || pod.ready() || pod.terminating() || pod.nodeLost()) {
                return false;
            }
            if (!hasRevisionBeforeUpdate(each)) {
                return each.problem() != PodProblem.NONE; // its update was taken back or overtaken
            }
            if (isUpdateInDoubt()) {
                return false;
            }
            return switch (each.problem()) {
                case NONE -> false;
                case NEVER_READY -> hasCome(pod.createdAt().plus(FIRST_READINESS));
                case FAILING -> true;
            };
        }

        /** Whether the rolling update is to replace the pod. */
        private boolean isOutdated(StatefulPod each) {
            return set.rolling() && each.ordinal() - set.start() >= partition() && !isUpdated(each);
        }

        /** Whether a pod of the new template is unavailable, so that this template may be worse than the old one. */
        private boolean isUpdateInDoubt() {
            return pods.values().stream().anyMatch(each -> isUpdated(each) && !each.available(set, now));
        }

        private boolean hasRevisionBeforeUpdate(StatefulPod each) {
            return each.revision().equals(revisions.current().name());
        }

        private boolean isUpdated(StatefulPod each) {
            return each.revision().equals(revisions.update().name());
        }

        private int partition() {
            return set.partition() == null ? 0 : set.partition();
        }

        /** Whether this time has been reached. If not, schedules a reconciliation for it. */
        private boolean hasCome(Instant time) {
            Duration wait = Duration.between(now, time);
            if (wait.isPositive()) {
                again = again == null || wait.compareTo(again) < 0 ? wait : again;
            }
            return !wait.isPositive();
        }

        /** During an update, pods below the partition keep the previous revision. */
        private Revision revision(int ordinal) {
            int position = ordinal - set.start();
            Integer partition = set.partition();
            boolean previous = partition != null
                    ? position < partition
                    : set.rolling()
                            && !abandoned.contains(set.podName(ordinal))
                            && position < set.status().path("currentReplicas").asInt();
            return previous ? revisions.current() : revisions.update();
        }

        /** Stops surplus pods, highest ordinal first. Returns whether pods may be updated now. */
        private boolean surplusMayGoOn() {
            List<StatefulPod> surplus = pods.values().stream()
                    .filter(each -> !set.includes(each.ordinal()))
                    .sorted(Comparator.comparingInt(StatefulPod::ordinal).reversed())
                    .toList();
            StatefulPod unhealthy = surplus.reversed().stream()
                    .filter(each -> !each.available(set, now))
                    .findFirst()
                    .orElse(null);
            for (StatefulPod each : surplus) {
                if (!each.pod().terminating() && (set.parallel() || mayStop(each, unhealthy))) {
                    actions.add(new StatefulAction.Delete(each.pod()));
                }
                if (!set.parallel()) {
                    return false;
                }
            }
            return true;
        }

        /** An ordered set waits for unavailable pods, except for finished ones and the one with the lowest ordinal. */
        private boolean mayStop(StatefulPod each, @Nullable StatefulPod unhealthy) {
            return each.available(set, now) || each.pod().finished() || each == unhealthy;
        }

        /**
         * Replaces outdated pods, highest ordinal first. Replacing an unavailable pod does not count against the limit.
         * But while the limit is exceeded and {@link #isUpdateInDoubt}, an unavailable pod keeps the revision from
         * before the update. An ordered set gets here only while all pods are available.
         */
        private void updateUpTo(int maxUnavailable) {
            List<StatefulPod> replicas = pods.values().stream()
                    .filter(each -> set.includes(each.ordinal()))
                    .toList();
            long available =
                    replicas.stream().filter(each -> each.available(set, now)).count();
            long allowed = maxUnavailable - (set.replicas() - available);
            boolean mustNotSpread = allowed < 0 && isUpdateInDoubt();
            for (StatefulPod each : replicas.reversed()) {
                PodSummary pod = each.pod();
                if (!isOutdated(each) || pod.terminating() || pod.finished()) {
                    continue;
                }
                if (each.available(set, now)) {
                    if (allowed > 0) {
                        allowed--;
                        actions.add(new StatefulAction.Delete(pod));
                    }
                } else if (!mustNotSpread || !hasRevisionBeforeUpdate(each)) {
                    actions.add(new StatefulAction.Delete(pod));
                }
            }
        }

        /** Without {@code maxUnavailable}: replaces the outdated pod with the highest ordinal if all pods above it are available. */
        private void updateOne() {
            for (int position = set.replicas() - 1; position >= partition(); position--) {
                StatefulPod each = pods.get(set.start() + position);
                if (each == null || each.pod().finished()) {
                    return;
                }
                if (!isUpdated(each) && !each.pod().terminating()) {
                    actions.add(new StatefulAction.Delete(each.pod()));
                    return;
                }
                if (!each.available(set, now)) {
                    return;
                }
            }
        }
    }
}
