package dev.troupe.undoplanner.plan;

import dev.troupe.api.ResourceKey;
import java.util.List;

/**
 * What an undo will do, and what it will not.
 *
 * @param steps in the order in which they run
 */
public record UndoPlan(List<Step> steps, List<Note> notes) {

    public boolean creates(ResourceKey key) {
        return steps.stream()
                .anyMatch(step -> step.action() == Action.CREATE && step.key().equals(key));
    }
}
