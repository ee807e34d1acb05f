package dev.troupe.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.node.plan.PodShutdown;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.config.Labels;
import dev.troupe.node.plan.config.SandboxPlan;
import dev.troupe.node.pod.PodObject;
import dev.troupe.node.port.ContainerFilter;
import dev.troupe.node.port.ContainerState;
import dev.troupe.node.port.ContainerSummary;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Graceful node shutdown: stops a node's pods when their machine shuts down.
 *
 * <pre>
 * ANNOUNCING ──► STOPPING ──► REPORTING ──► STOPPING ──► REPORTING ──► done
 *                └─── ordinary pods ───┘    └─── critical pods ───┘
 * </pre>
 *
 * Each stage has a time limit, because the machine goes down in any case. If the shutdown cannot be announced in the
 * Node, the API is considered unreachable, and no later stage waits for it.
 */
final class NodeShutdown extends AbstractBehavior<NodeShutdown.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(NodeShutdown.class);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration API_WAIT = Duration.ofSeconds(5);

    /** A hook and the stop signal get a moment each, also after the deadline. */
    private static final Duration KILL_WAIT = Duration.ofSeconds(5);

    /** Includes unmounting, for which the critical pods of CSI drivers must still run. */
    private static final Duration REPORT_WAIT = Duration.ofSeconds(10);

    /** How much longer than its grace period a shutdown may take. */
    static final Duration OVERHEAD = API_WAIT.plus(KILL_WAIT.plus(REPORT_WAIT).multipliedBy(2));

    private final NodeAgent.Parts parts;
    private final TimerScheduler<Command> timers;
    private final ActorRef<NodeRegistration.Command> registration;
    private final ActorRef<NodeAgent.Command> agent;
    private final CompletableFuture<Void> done;
    private final Map<String, PodShutdown> requests = new HashMap<>();
    private Stage stage = Stage.ANNOUNCING;
    private Instant limit;
    private boolean announced;
    private boolean criticalTurn;

    private enum Stage {
        /** Until the Node has the taint that keeps replacements away. */
        ANNOUNCING,
        /** Until the containers have ended. */
        STOPPING,
        /** Until the API knows that, and the volumes of pods that are over are unmounted. */
        REPORTING
    }

    /** Messages of this actor. */
    sealed interface Command {}

    private record Poll() implements Command {}

    private record Listed(
            @Nullable List<ContainerSummary> containers,
            @Nullable Throwable failure) implements Command {}

    /**
     * @param agent passes the requests to the pods' workers
     * @param done completed at the end
     */
    static Behavior<Command> create(
            NodeAgent.Parts parts,
            ActorRef<NodeRegistration.Command> registration,
            ActorRef<NodeAgent.Command> agent,
            CompletableFuture<Void> done) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new NodeShutdown(context, timers, parts, registration, agent, done)));
    }

    private NodeShutdown(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            NodeAgent.Parts parts,
            ActorRef<NodeRegistration.Command> registration,
            ActorRef<NodeAgent.Command> agent,
            CompletableFuture<Void> done) {
        super(context);
        this.parts = parts;
        this.timers = timers;
        this.registration = registration;
        this.agent = agent;
        this.done = done;
        this.limit = parts.clock().instant().plus(API_WAIT);
        registration.tell(new NodeRegistration.Check());
        context.getSelf().tell(new Poll());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Poll.class, poll -> {
                    ContainerFilter ours = new ContainerFilter(
                            "", SandboxPlan.nodeLabel(parts.settings().name()));
                    getContext().pipeToSelf(parts.runtime().listContainers(ours), Listed::new);
                    return this;
                })
                .onMessage(Listed.class, this::on)
                .build();
    }

    private Behavior<Command> on(Listed listed) {
        if (listed.failure() != null) {
            LOG.warn("cannot list the containers: {}", Failures.text(listed.failure()));
        }
        Set<String> running = listed.containers() == null ? requests.keySet() : runningPods(listed.containers());
        Instant now = parts.clock().instant();
        boolean complete = isComplete(running);
        if (!complete && now.isBefore(limit)) {
            timers.startSingleTimer(new Poll(), POLL);
            return this;
        }
        if (!complete) {
            LOG.warn("the shutdown goes on, although {}", missing());
        }
        switch (stage) {
            case ANNOUNCING -> {
                announced = complete;
                stopPods(running, now);
            }
            case STOPPING -> {
                announced = announced || isAnnounced(); // on a busy machine the taint may have come late
                stage = Stage.REPORTING;
                limit = now.plus(REPORT_WAIT);
            }
            case REPORTING -> {
                if (criticalTurn) {
                    done.complete(null);
                    return Behaviors.stopped();
                }
                criticalTurn = true;
                stopPods(running, now);
            }
        }
        getContext().getSelf().tell(new Poll());
        return this;
    }

    private static Set<String> runningPods(List<ContainerSummary> containers) {
        return containers.stream()
                .filter(container -> container.state() == ContainerState.RUNNING)
                .map(container -> container.labels().getOrDefault(Labels.POD_UID, ""))
                .collect(Collectors.toSet());
    }

    private boolean isComplete(Set<String> running) {
        return switch (stage) {
            case ANNOUNCING -> isAnnounced();
            case STOPPING -> running.stream().noneMatch(requests::containsKey);
            case REPORTING -> !announced || (arePodsReported() && areVolumesReported());
        };
    }

    private boolean isAnnounced() {
        return node().path("spec").path("taints").findValuesAsText("key").contains("node.kubernetes.io/not-ready");
    }

    private String missing() {
        return switch (stage) {
            case ANNOUNCING -> "the API does not show the node as NotReady";
            case STOPPING -> "some containers have not ended";
            case REPORTING -> "some pods have not reported their end or still have volumes";
        };
    }

    private void stopPods(Set<String> running, Instant now) {
        Instant drainUntil = announced ? now.plus(API_WAIT) : now;
        Instant deadline = now.plus(parts.settings().shutdown().period(criticalTurn));
        Map<String, Pod> pods = pods();
        // Containers may still run of pods that the API has forgotten.
        Set<String> uids = new HashSet<>(running);
        uids.addAll(pods.keySet());
        uids.removeAll(requests.keySet());
        for (String uid : uids) {
            Pod pod = pods.get(uid);
            if (criticalTurn == (pod != null && Pods.isCritical(pod)) || (criticalTurn && running.contains(uid))) {
                PodShutdown request =
                        new PodShutdown(pod != null && PodShutdown.endsForGood(pod), drainUntil, deadline);
                requests.put(uid, request);
                agent.tell(new NodeAgent.StopPod(uid, request));
            }
        }
        LOG.info("stopping the {} pods until {}", criticalTurn ? "critical" : "ordinary", deadline);
        stage = Stage.STOPPING;
        limit = deadline.plus(KILL_WAIT);
    }

    private boolean arePodsReported() {
        Map<String, Pod> pods = pods();
        Set<String> mounted = parts.volumes().mountedPods();
        return requests.entrySet().stream().allMatch(request -> {
            Pod pod = pods.get(request.getKey());
            if (pod != null && pod.getMetadata().getDeletionTimestamp() != null) {
                return Pods.hasTerminalPhase(pod)
                        && !pod.getMetadata().getFinalizers().isEmpty();
            }
            if (pod == null || Pods.hasTerminalPhase(pod)) {
                return !mounted.contains(request.getKey());
            }
            return !request.getValue().forGood()
                    && pod.getStatus().getContainerStatuses().stream()
                            .noneMatch(container -> container.getState().getRunning() != null);
        });
    }

    /** A disk can be attached elsewhere only when this Node does not list it any more. */
    private boolean areVolumesReported() {
        boolean reported = parts.volumes()
                .volumesInUse()
                .containsAll(Json.texts(node().path("status").path("volumesInUse")));
        if (!reported) {
            registration.tell(new NodeRegistration.Check());
        }
        return reported;
    }

    private JsonNode node() {
        return parts.feed()
                .find(ResourceKey.clusterScoped(
                        Resources.NODES, parts.settings().name()))
                .map(StoredObject::tree)
                .orElseGet(Json::object);
    }

    /** The node's pods by uid. One that cannot be read is treated as one that the API has forgotten. */
    private Map<String, Pod> pods() {
        Map<String, Pod> pods = new HashMap<>();
        FeedFilter ours = FeedFilter.of(Resources.PODS).onNode(parts.settings().name());
        for (StoredObject object : parts.feed().list(ours).objects()) {
            PodObject.readable(object).forEach(pod -> pods.put(object.header().uid(), pod));
        }
        return pods;
    }
}
