package dev.troupe.history.undo;

import dev.troupe.api.GoDuration;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.undoplanner.plan.Action;
import dev.troupe.undoplanner.plan.DeclaredState;
import dev.troupe.undoplanner.plan.Step;
import dev.troupe.undoplanner.plan.StepDependencies;
import dev.troupe.undoplanner.plan.Timeline;
import dev.troupe.undoplanner.plan.UndoPlan;
import dev.troupe.undoplanner.plan.UndoSelection;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Writes a plan. A refusal does not stop the other steps. Refused steps are repeated at the end, while that helps: a later step may
 * have removed the policy, or freed the quota or port, that was in the way.
 */
final class UndoRun {
    private final UndoApi api;
    private final StepWriter writer;
    private final UndoPlan plan;
    private final UndoSelection selection;
    private final long plannedAt;
    private final Duration timeout;
    private final Map<ResourceKey, StepResult> results;

    /** The changes since the plan, by namespace. */
    private final Map<String, Collection<Timeline>> later = new HashMap<>();

    /** @param results receives the result of each step, as soon as there is one */
    UndoRun(
            UndoApi api,
            FormerVolumes volumes,
            Duration timeout,
            UndoPlan plan,
            UndoHistory history,
            Map<ResourceKey, StepResult> results) {
        this.api = api;
        this.writer = new StepWriter(api, volumes, timeout, false);
        this.plan = plan;
        this.selection = history.selection();
        this.plannedAt = history.head();
        this.timeout = timeout;
        this.results = results;
    }

    static boolean lacksAddress(Step step, StepResult result) {
        return step.key().resource().equals(Resources.SERVICES)
                && !result.isDone()
                && result.message().contains("already allocated");
    }

    /** @throws IOException if the cluster stops answering */
    void run(BiConsumer<ResourceKey, StepResult> written) throws IOException {
        List<Step> open = plan.steps();
        for (int before = Integer.MAX_VALUE; !open.isEmpty() && open.size() < before; ) {
            before = open.size();
            for (Step step : open) {
                results.put(step.key(), write(step));
                written.accept(step.key(), result(step));
            }
            open = open.stream()
                    .filter(step -> result(step).type() == StepResult.Type.REFUSED)
                    .toList();
        }
        for (Step step : open) {
            if (lacksAddress(step, result(step))) {
                StepResult second = writer.write(step, false, Map.of());
                results.put(
                        step.key(),
                        second.isDone()
                                ? StepResult.done(
                                        "with another cluster IP or node port, because a former one is in use")
                                : second);
                written.accept(step.key(), result(step));
            }
        }
    }

    private StepResult result(Step step) {
        return results.getOrDefault(step.key(), StepResult.refused(""));
    }

    private StepResult write(Step step) throws IOException {
        if (step.action() == Action.DELETE) {
            return delete(step);
        }
        Optional<Step> needed = plan.steps().stream()
                .filter(other -> results.containsKey(other.key()))
                .filter(other -> result(other).type() == StepResult.Type.REFUSED && StepDependencies.needs(step, other))
                .findFirst();
        if (needed.isPresent()) {
            return StepResult.refused("it needs " + needed.get().key());
        }
        if (step.action() != Action.CREATE) {
            return writer.write(step, true, Map.of());
        }
        if (!UndoApi.waitUntil(timeout, () -> api.serves(step.apiVersion(), step.key()))) {
            return StepResult.refused("its kind is not served after " + GoDuration.text(timeout));
        }
        boolean first = step.key().equals(selection.object())
                && plan.steps().size() > 1
                && selection.upTo() == selection.after() + 1;
        return writer.write(
                step, true, first ? Map.of(DeclaredState.UNFINISHED, Long.toString(selection.upTo())) : Map.of());
    }

    /** Deletes nothing that would take with it what is to stay, or what the user has not seen in the plan. */
    private StepResult delete(Step step) throws IOException {
        Optional<Step> open = plan.steps().stream()
                .filter(other -> !result(other).isDone() && StepDependencies.takes(step, other))
                .findFirst();
        if (open.isPresent()) {
            return StepResult.wouldTake(
                    result(open.get()).type() == StepResult.Type.CONFLICT
                            ? StepResult.Type.CONFLICT
                            : StepResult.Type.REFUSED,
                    open.get().key());
        }
        Optional<ResourceKey> newcomer = StepDependencies.newcomer(step, changesAround(step.key()));
        return newcomer.isPresent()
                ? StepResult.wouldTake(StepResult.Type.CONFLICT, newcomer.get())
                : writer.write(step, true, Map.of());
    }

    /** Reads the changes again before each Namespace and each definition. The other steps in a namespace share one read. */
    private Collection<Timeline> changesAround(ResourceKey key) throws IOException {
        boolean isNamespace = key.resource().equals(Resources.NAMESPACES);
        String namespace = isNamespace ? key.name() : key.namespace();
        Collection<Timeline> changes = later.get(namespace);
        if (changes == null || isNamespace || key.resource().equals(Resources.CUSTOM_RESOURCE_DEFINITIONS)) {
            changes = UndoHistory.changesAfter(api, plannedAt, namespace);
            later.put(namespace, changes);
        }
        return changes;
    }
}
