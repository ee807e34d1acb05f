package dev.troupe.apiserver;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.resource.custom.CustomStrategy;
import dev.troupe.resource.plan.Decision;
import dev.troupe.resource.plan.ObjectEngine;
import dev.troupe.resource.plan.ResourceStrategy;
import dev.troupe.testkit.InMemoryCluster;
import java.time.InstantSource;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The rules of real entities, also for custom kinds.
 *
 * @param kinds those of the cluster at present
 */
public record EntityRules(InstantSource clock, Kinds kinds) implements InMemoryCluster.Rules {
    @Override
    public WriteResponse decide(WriteRequest request, @Nullable StoredObject before) {
        KindDefinition kind = kinds.get(request.key().resource());
        ObjectEngine engine = new ObjectEngine(
                kind,
                kind.isCustom() ? new CustomStrategy(kind) : ResourceStrategy.PASSIVE,
                () -> UUID.randomUUID().toString());
        return switch (engine.decide(before, request, clock.instant())) {
            case Decision.Persist(var entry, var answer) -> answer;
            case Decision.Allocate allocate -> throw new AssertionError("no allocator for " + allocate);
            case Decision.Answer(var answer) -> answer;
        };
    }
}
