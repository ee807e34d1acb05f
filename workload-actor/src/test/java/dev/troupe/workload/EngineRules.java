package dev.troupe.workload;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.resource.plan.Decision;
import dev.troupe.resource.plan.ObjectEngine;
import dev.troupe.resource.plan.ResourceStrategy;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.workload.disruption.DisruptionBudgetStrategy;
import dev.troupe.workload.job.JobStrategy;
import dev.troupe.workload.strategy.DaemonSetStrategy;
import dev.troupe.workload.strategy.DeploymentStrategy;
import dev.troupe.workload.strategy.PodStrategy;
import dev.troupe.workload.strategy.ReplicationControllerStrategy;
import dev.troupe.workload.strategy.StatefulSetStrategy;
import dev.troupe.workload.strategy.WorkloadStrategy;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The rules of real entities, with defaults, validation, schemas and managed fields. */
public final class EngineRules implements InMemoryCluster.Rules {
    private final Map<String, ObjectEngine> engines = new HashMap<>();
    private final InstantSource clock;

    public EngineRules(InstantSource clock) {
        this.clock = clock;
        Map<String, ResourceStrategy> rules = Map.ofEntries(
                Map.entry("pods", new PodStrategy()),
                Map.entry("jobs.batch", new JobStrategy()),
                Map.entry("cronjobs.batch", ResourceStrategy.COUNTED),
                Map.entry("replicasets.apps", new WorkloadStrategy()),
                Map.entry("replicationcontrollers", new ReplicationControllerStrategy()),
                Map.entry("daemonsets.apps", new DaemonSetStrategy()),
                Map.entry("statefulsets.apps", new StatefulSetStrategy()),
                Map.entry("controllerrevisions.apps", ResourceStrategy.PASSIVE),
                Map.entry("persistentvolumeclaims", ResourceStrategy.PASSIVE),
                Map.entry("horizontalpodautoscalers.autoscaling", ResourceStrategy.PASSIVE),
                Map.entry("poddisruptionbudgets.policy", new DisruptionBudgetStrategy()),
                Map.entry("nodes", ResourceStrategy.PASSIVE),
                Map.entry("deployments.apps", new DeploymentStrategy()));
        rules.forEach((resource, kindRules) -> {
            KindDefinition kind = Kinds.builtIn().get(resource);
            engines.put(
                    resource,
                    new ObjectEngine(kind, kindRules, () -> UUID.randomUUID().toString()));
        });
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
