package dev.troupe.nodeprocess;

import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.health.HealthChecks;
import dev.troupe.cluster.failover.OldestMember;
import dev.troupe.controllermanager.ClusterSingletons;
import dev.troupe.persistence.Persistence;
import dev.troupe.protocol.node.NodeLease;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.UnreadableObjects;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;

/** The health checks of a control node: one for every part of the system, by name. */
public final class NodeHealthChecks {
    /** Shorter than a client's timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** An object that every cluster has. */
    private static final ResourceKey ANY = ResourceKey.clusterScoped(Resources.NAMESPACES, "default");

    private NodeHealthChecks() {}

    static HealthChecks of(
            ActorSystem<?> system,
            Persistence persistence,
            ObjectClient objects,
            NodeLease lease,
            NodeRuntime nodeRuntime,
            NodeAgentHandle agent,
            ClusterSingletons services) {
        Map<String, Supplier<Optional<String>>> always = new LinkedHashMap<>();
        always.put(
                "database",
                () -> persistence.databaseReachable() ? Optional.empty() : Optional.of("the database does not answer"));
        always.put("container-runtime", nodeRuntime::runtimeProblem);
        always.put("node-agent", agent::problem);
        Map<String, Supplier<Optional<String>>> readiness = new LinkedHashMap<>();
        readiness.put(
                "node-lease",
                () -> lease.valid()
                        ? Optional.empty()
                        : Optional.of("less than half of the control nodes renew this node's lease"));
        readiness.put(
                "change-feed",
                () -> problem(persistence.feed().catchUp(), "this node does not receive the commits of the others"));
        readiness.put("entities", () -> problem(answerOfEntity(objects), "the entity of " + ANY + " does not answer"));
        services.checks()
                .forEach((name, check) ->
                        readiness.put(name, () -> told(check.get(), "the " + name + " does not answer")));
        readiness.put(
                "shutdown",
                () -> CoordinatedShutdown.get(system).getShutdownReason().map(why -> "this node stops: " + why));
        // Nodes that share a database keep their shards spread, so none of them is faster.
        return new HealthChecks(
                always, readiness, () -> persistence.group().isEmpty() || OldestMember.isSelf(Cluster.get(system)));
    }

    /** Waits for any reply; empty if one comes in time, otherwise {@code problem} and the reason. */
    static Optional<String> problem(CompletionStage<?> answer, String problem) {
        return told(answer.thenApply(any -> ""), problem);
    }

    /** Waits for a part's own report: why it does not work, or nothing; {@code problem} if no reply comes. */
    static Optional<String> told(CompletionStage<String> answer, String problem) {
        try {
            String text = answer.toCompletableFuture().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.of(text).filter(why -> !why.isEmpty());
        } catch (ExecutionException e) {
            Throwable cause = Failures.cause(e);
            // The part may have the same time limit, and either of the two can end first.
            return Optional.of(cause instanceof TimeoutException ? problem : problem + ": " + Failures.text(cause));
        } catch (TimeoutException e) {
            return Optional.of(problem);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }

    /** An entity whose object cannot be read has answered too. */
    private static CompletionStage<Boolean> answerOfEntity(ObjectClient objects) {
        return objects.get(ANY)
                .thenApply(_ -> true)
                .exceptionallyCompose(failure -> UnreadableObjects.isRefusal(failure)
                        ? CompletableFuture.completedFuture(true)
                        : CompletableFuture.failedFuture(failure));
    }
}
