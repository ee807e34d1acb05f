package dev.troupe.workload.guard.plan;

import dev.troupe.api.Timestamps;
import dev.troupe.workload.guard.plan.GuardNotes.Guarding;
import dev.troupe.workload.guard.plan.GuardNotes.Hold;
import dev.troupe.workload.guard.plan.GuardNotes.Report;
import dev.troupe.workload.guard.plan.GuardNotes.Sentence;
import dev.troupe.workload.guard.plan.GuardNotes.Setup;
import dev.troupe.workload.guard.plan.GuardNotes.Watched;
import dev.troupe.workload.plan.GuardedTemplate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The transitions of a guard.
 *
 * <pre>
 * at rest ── a change ──▶ watched ── calm, or no verdict in time ──▶ at rest, with the change
 *                          │   ▲ a further change
 *                 evidence ▼   │
 *                        sentenced ── written or refused ──▶ at rest
 * </pre>
 */
public final class GuardSteps {
    /** An edit of a ConfigMap or Secret that follows a new template within this time belongs to the same change. */
    static final Duration TOGETHER = Duration.ofSeconds(10);

    private static final int REMEMBERED = 20;

    private GuardSteps() {}

    /** The guard's first state, or the same one if the setting is as valid as before. */
    public static Guarding armed(@Nullable Guarding before, GuardSetting setting, Setup good, Instant now) {
        boolean valid = setting.window() != null;
        if (before != null
                && (valid
                        ? before.report().phase() != GuardPhase.INVALID
                        : before.report().message().equals(setting.complaint()))) {
            return before;
        }
        Report report = valid
                ? report(GuardPhase.ARMED, "The next change will be watched.", now)
                : report(GuardPhase.INVALID, setting.complaint(), now);
        return new Guarding(good, null, null, report, null, before == null ? List.of() : before.undone());
    }

    /**
     * Takes note of what pods would start with now.
     *
     * @param sick whether the pods of a template, by its hash, are in trouble
     */
    public static Guarding notice(Guarding guard, Setup present, Predicate<String> sick, Instant now) {
        Watched watched = guard.watched();
        if (present.equals(watched == null ? guard.good() : watched.seen())) {
            return guard;
        }
        if (watched == null) {
            return begin(guard, guard.good(), present, sick, now);
        }
        if (present.equals(guard.good())) {
            return guard.atRest(present, report(GuardPhase.ARMED, "The last change was taken back.", now));
        }
        boolean sameTemplate = present.template().equals(watched.seen().template());
        boolean ownRestart = present.declared().equals(watched.change().declared())
                && present.configs().equals(watched.change().configs());
        if (watched.sound() && !sameTemplate && !ownRestart) {
            return begin(guard, watched.change(), present, sick, now);
        }
        Duration age = Duration.ofMillis(Math.abs(now.toEpochMilli() - watched.since()));
        if (sameTemplate && guard.watchesTemplate() && (watched.sound() || age.compareTo(TOGETHER) > 0)) {
            boolean first = watched.seen().equals(watched.change());
            return guard.with(watched.with(watched.change(), present, first ? now.toEpochMilli() : watched.edited()));
        }
        long since = sameTemplate ? watched.since() : now.toEpochMilli();
        return watch(
                guard,
                guard.good(),
                new Watched(present, present, since, 0, watched.sick(), false, watched.oldErrorPercent()));
    }

    /** Accepts later edits that are a window old, so that a long watch does not make them a part of the next change. */
    public static Guarding settle(Guarding guard, Duration window, Instant now) {
        Watched watched = guard.watched();
        if (watched == null
                || watched.seen().equals(watched.change())
                || Math.abs(now.toEpochMilli() - watched.edited()) < window.toMillis()) {
            return guard;
        }
        return new Guarding(
                guard.good().withEdits(watched.change(), watched.seen()),
                watched.with(watched.seen(), watched.seen(), 0),
                null,
                guard.report(),
                null,
                guard.undone());
    }

    private static Guarding begin(Guarding guard, Setup good, Setup present, Predicate<String> sick, Instant now) {
        return watch(
                guard,
                good,
                new Watched(present, present, now.toEpochMilli(), 0, sick.test(good.template()), false, 0));
    }

    private static Guarding watch(Guarding guard, Setup good, Watched watched) {
        List<String> parts = watched.change().partsSince(good);
        boolean again = guard.undone().stream().anyMatch(parts::containsAll)
                || guard.undone().stream().flatMap(List::stream).toList().containsAll(parts);
        String change = text(good, watched);
        Report report = again
                ? new Report(
                        GuardPhase.REAPPLIED,
                        "The " + change + " was undone before and has been applied again. It is not undone twice.",
                        watched.since())
                : new Report(GuardPhase.WATCHING, "The " + change + " is being watched.", watched.since());
        return new Guarding(good, watched, null, report, null, guard.undone());
    }

    /** @param revision of the state that the finding is about */
    public static Guarding judge(
            Guarding guard, Watched watched, GuardFinding finding, long revision, Supplier<Hold> hold, Instant now) {
        boolean again = guard.report().phase() == GuardPhase.REAPPLIED;
        String change = "The " + text(guard.good(), watched);
        return switch (finding) {
            case GuardFinding.Open(boolean sound, int oldErrorPercent) ->
                guard.with(new Watched(
                        watched.change(),
                        watched.seen(),
                        watched.since(),
                        watched.edited(),
                        watched.sick(),
                        sound,
                        oldErrorPercent));
            case GuardFinding.Passed(boolean tried) ->
                guard.atRest(
                        watched.seen(),
                        report(
                                GuardPhase.PASSED,
                                change + (tried ? " has caused no trouble." : " stays. No pod has started with it."),
                                now));
            case GuardFinding.Unclear(String why) ->
                guard.atRest(
                        watched.seen(),
                        again ? guard.report() : report(GuardPhase.INCONCLUSIVE, change + " stays: " + why + '.', now));
            case GuardFinding.Failed failed
            when again -> {
                String message =
                        change + " was undone before and is not undone twice, although " + failed.evidence() + '.';
                yield new Guarding(
                        watched.seen(),
                        null,
                        null,
                        report(GuardPhase.REAPPLIED, message, now),
                        hold.get(),
                        guard.undone());
            }
            case GuardFinding.Failed(String evidence, Map<String, String> pods) ->
                watched.sick()
                        ? judge(
                                guard,
                                watched,
                                new GuardFinding.Unclear(evidence + ", but the old pods were in trouble too"),
                                revision,
                                hold,
                                now)
                        : guard.with(new Sentence(revision, evidence, pods));
        };
    }

    /** @param good the setup that the undo has left */
    public static Guarding undone(
            Guarding guard, Watched watched, Sentence sentence, Setup good, Hold hold, Instant now) {
        List<List<String>> undone = Stream.concat(
                        Stream.of(watched.change().partsSince(guard.good())), guard.undone().stream())
                .limit(REMEMBERED)
                .toList();
        String message = "The " + text(guard.good(), watched) + " was undone, because " + sentence.evidence() + '.';
        return new Guarding(good, null, null, report(GuardPhase.UNDONE, message, now), hold, undone);
    }

    public static Guarding refused(
            Guarding guard, Watched watched, Sentence sentence, String why, Hold hold, Instant now) {
        String message = "The " + text(guard.good(), watched) + " is bad, because " + sentence.evidence()
                + ". It cannot be undone: " + why;
        return new Guarding(
                watched.seen(), null, null, report(GuardPhase.UNDO_FAILED, message, now), hold, guard.undone());
    }

    /** What clients that wait for the rollout are to see. */
    public static GuardedTemplate verdict(Guarding guard) {
        if (guard.hold() instanceof Hold hold) {
            // Helm 3 ignores conditions, so it has to run into its timeout.
            return hold.release().isEmpty() ? GuardedTemplate.FAILED : GuardedTemplate.WAITING;
        }
        return guard.watchesTemplate() ? GuardedTemplate.WAITING : GuardedTemplate.ACCEPTED;
    }

    /** {@code change of the template and ConfigMap app at 2026-01-01T10:00:00Z}. */
    private static String text(Setup good, Watched watched) {
        List<String> parts = new TreeMap<>(good.configs())
                .entrySet().stream()
                        .filter(old -> !old.getValue()
                                .equals(watched.change().configs().getOrDefault(old.getKey(), old.getValue())))
                        .map(old -> ConfigContent.text(old.getKey()))
                        .collect(Collectors.toCollection(ArrayList::new));
        if (parts.isEmpty() || !good.declared().equals(watched.change().declared())) {
            parts.addFirst("the template");
        }
        return "change of " + String.join(" and ", parts) + " at "
                + Timestamps.format(Instant.ofEpochMilli(watched.since()));
    }

    private static Report report(GuardPhase phase, String message, Instant now) {
        return new Report(phase, message, now.toEpochMilli());
    }
}
