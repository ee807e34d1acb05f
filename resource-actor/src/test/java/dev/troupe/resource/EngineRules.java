package dev.troupe.resource;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.resource.namespace.NamespaceStrategy;
import dev.troupe.resource.plan.Decision;
import dev.troupe.resource.plan.ObjectEngine;
import dev.troupe.resource.plan.ResourceStrategy;
import dev.troupe.testkit.InMemoryCluster;
import java.time.InstantSource;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The strategies of real entities for all kinds, including namespaces. */
public final class EngineRules implements InMemoryCluster.Rules {
    private final InstantSource clock;

    public EngineRules(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public WriteResponse decide(WriteRequest request, @Nullable StoredObject before) {
        return switch (engine(request.key()).decide(before, request, clock.instant())) {
            case Decision.Persist(var entry, var answer) -> answer;
            case Decision.Allocate allocate -> throw new AssertionError("no allocator for " + allocate);
            case Decision.Answer(var answer) -> answer;
        };
    }

    private static ObjectEngine engine(ResourceKey key) {
        KindDefinition kind = Kinds.builtIn().get(key.resource());
        return new ObjectEngine(
                kind,
                key.resource().equals("namespaces") ? new NamespaceStrategy() : ResourceStrategy.PASSIVE,
                () -> UUID.randomUUID().toString());
    }
}
