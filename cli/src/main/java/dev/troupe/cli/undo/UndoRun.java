package dev.troupe.cli.undo;

import dev.troupe.api.GoDuration;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.cli.undo.plan.Action;
import dev.troupe.cli.undo.plan.DeclaredState;
import dev.troupe.cli.undo.plan.Derivation;
import dev.troupe.cli.undo.plan.Step;
import dev.troupe.cli.undo.plan.UndoPlan;
import dev.troupe.cli.undo.plan.UndoSelection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes a plan. A refusal does not stop the other steps. Refused steps are repeated at the end, while that helps: a later step may
 * have removed the policy, or freed the quota or port, that was in the way.
 */
final class UndoRun {
    private final UndoApi api;
    private final StepWriter writer;
    private final UndoPlan plan;
    private final UndoSelection selection;
    private final Duration timeout;
    private final Map<ResourceKey, Result> results;

    /** @param results receives the result of each step, as soon as there is one */
    UndoRun(
            UndoApi api,
            FormerVolumes volumes,
            Duration timeout,
            UndoPlan plan,
            UndoSelection selection,
            Map<ResourceKey, Result> results) {
        this.api = api;
        this.writer = new StepWriter(api, volumes, timeout, false);
        this.plan = plan;
        this.selection = selection;
        this.timeout = timeout;
        this.results = results;
    }

    static boolean lacksAddress(Step step, Result result) {
        return step.key().resource().equals(Resources.SERVICES)
                && !result.isDone()
                && result.message().contains("already allocated");
    }

    /** @throws IOException if the cluster stops answering */
    void run() throws IOException {
        List<Step> open = plan.steps();
        for (int before = Integer.MAX_VALUE; !open.isEmpty() && open.size() < before; ) {
            before = open.size();
            for (Step step : open) {
                results.put(step.key(), write(step));
            }
            open = open.stream()
                    .filter(step -> result(step).type() == Result.Type.REFUSED)
                    .toList();
        }
        for (Step step : open) {
            if (lacksAddress(step, result(step))) {
                Result second = writer.write(step, false, Map.of());
                results.put(
                        step.key(),
                        second.isDone()
                                ? Result.done("with another cluster IP or node port, because a former one is in use")
                                : second);
            }
        }
    }

    private Result result(Step step) {
        return results.getOrDefault(step.key(), Result.refused(""));
    }

    private Result write(Step step) throws IOException {
        if (step.action() != Action.CREATE) {
            return writer.write(step, true, Map.of());
        }
        Optional<Step> needed = plan.steps().stream()
                .filter(other -> other.action() == Action.CREATE && results.containsKey(other.key()))
                .filter(other -> result(other).type() == Result.Type.REFUSED && needs(step, other))
                .findFirst();
        if (needed.isPresent()) {
            return Result.refused("it needs " + needed.get().key());
        }
        if (!UndoApi.waitUntil(timeout, () -> api.serves(step.apiVersion(), step.key()))) {
            return Result.refused("its kind is not served after " + GoDuration.text(timeout));
        }
        boolean first = step.key().equals(selection.object())
                && plan.steps().size() > 1
                && selection.upTo() == selection.after() + 1;
        return writer.write(
                step, true, first ? Map.of(DeclaredState.UNFINISHED, Long.toString(selection.upTo())) : Map.of());
    }

    /** A StatefulSet must wait for its claims, or it would create empty ones under their names. */
    private static boolean needs(Step step, Step other) {
        ResourceKey key = other.key();
        boolean claim = step.key().resource().equals(Resources.STATEFUL_SETS)
                && key.resource().equals(Resources.PERSISTENT_VOLUME_CLAIMS)
                && key.namespace().equals(step.key().namespace())
                && key.name().contains('-' + step.key().name() + '-');
        return claim
                || Derivation.containersOf(step.key()).contains(key)
                || step.base().metadata().ownerReferences().stream()
                        .anyMatch(owner ->
                                owner.uid().equals(other.base().metadata().uid()));
    }
}
