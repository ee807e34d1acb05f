package dev.troupe.server;

import com.typesafe.config.ConfigFactory;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.resource.plan.Decision;
import dev.troupe.resource.plan.ObjectEngine;
import dev.troupe.resource.plan.ResourceStrategy;
import dev.troupe.server.settings.ServiceNetworkConfig;
import dev.troupe.testkit.InMemoryCluster;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The rules of a real cluster's entities for the in-memory one, for kinds that allocate no values. */
final class EntityRules implements InMemoryCluster.Rules {
    private final Map<String, ObjectEngine> engines = new HashMap<>();
    private final InstantSource clock;

    EntityRules(InstantSource clock) {
        this.clock = clock;
        InMemoryCluster empty = new InMemoryCluster(clock);
        Map<String, ResourceStrategy> rules = KindRegistry.strategies(
                () -> {
                    throw new AssertionError("the in-memory cluster allocates no values");
                },
                ServiceNetworkConfig.from(ConfigFactory.load()).clusterIps(() -> empty),
                new RbacIndex(empty));
        for (KindDefinition kind : Kinds.builtIn().all()) {
            engines.put(
                    kind.resource(),
                    new ObjectEngine(
                            kind,
                            rules.getOrDefault(kind.resource(), ResourceStrategy.PASSIVE),
                            () -> UUID.randomUUID().toString()));
        }
    }

    @Override
    public WriteResponse decide(WriteRequest request, @Nullable StoredObject before) {
        ObjectEngine engine = Objects.requireNonNull(engines.get(request.key().resource()));
        return switch (engine.decide(before, request, clock.instant())) {
            case Decision.Persist(var entry, var answer) -> answer;
            case Decision.Allocate allocate -> throw new AssertionError("no allocator for " + allocate);
            case Decision.Answer(var answer) -> answer;
        };
    }
}
