package dev.troupe.node;

import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.node.plan.PodShutdown;
import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.eviction.EvictionRanking;
import dev.troupe.node.plan.node.NodeFacts;
import dev.troupe.node.pod.PodFolders;
import dev.troupe.node.pod.PodObject;
import dev.troupe.node.pod.PodReport;
import dev.troupe.node.pod.PodWorker;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.node.port.RuntimeEvent;
import dev.troupe.node.port.RuntimeStatus;
import dev.troupe.node.port.RuntimeVersion;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.network.EndpointDrain;
import dev.troupe.protocol.node.NodeLease;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodObjectReferences;
import dev.troupe.protocol.trace.TraceSpan;
import dev.troupe.protocol.trace.Tracing;
import dev.troupe.protocol.volume.VolumeManager;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Troupe's kubelet: registers this node, runs the pods that are bound to it, and removes the remains of pods that the
 * API does not know. It only routes messages; each pod's {@link PodWorker} decides and acts.
 */
public final class NodeAgent extends AbstractBehavior<NodeAgent.Command> {
    private static final Duration START_RETRY = Duration.ofMillis(500);

    private final Parts parts;
    private final TimerScheduler<Command> timers;
    private final PodWorkers workers;
    private final Machine machine;
    private final AllocatedPods admitted;
    private final PodIndex index = new PodIndex();
    private final Map<String, Set<String>> lastSeen = new HashMap<>();
    private final AgentSubscriptions subscriptions;
    private Set<String> leftovers = Set.of();
    private @Nullable NodeAgentDependencies services;
    private @Nullable ActorRef<NodeRegistration.Command> registration;
    private boolean synced;

    /**
     * The dependencies of an agent.
     *
     * @param lease exclusive pods run here only while it is valid
     * @param rotation delays the stop of a pod's containers until the pod gets no more traffic
     * @param blocking runs tasks that block briefly, for instance on virtual threads
     * @param ready completed as soon as the Node object reports the node as ready by this JVM's own checks; its value
     *     is the revision of that object
     */
    public record Parts(
            NodeAgentSettings settings,
            ContainerRuntime runtime,
            ObjectClient objects,
            ChangeFeed feed,
            VolumeManager volumes,
            EventRecorder events,
            NodeLease lease,
            EndpointDrain rotation,
            InstantSource clock,
            Executor blocking,
            CompletableFuture<Long> ready) {}

    /** Messages of this actor. */
    public sealed interface Command {}

    /** Health check: {@code replyTo} receives the reason why the agent manages no pods yet, or "". */
    record Ping(ActorRef<String> replyTo) implements Command {}

    /** See {@link NodeAgentSupervisor.ShutDown}. */
    record ShutDown(CompletableFuture<Void> done) implements Command {}

    record StopPod(String uid, PodShutdown order) implements Command {}

    private record Start() implements Command {}

    private record Inventory(RuntimeVersion version, RuntimeStatus status, RuntimeListing listing) implements Command {}

    private record StartFailed(Throwable why) implements Command {}

    private record PodChanged(Change change) implements Command {}

    private record Synced() implements Command {}

    private record ReferenceChanged(ResourceKey key) implements Command {}

    private record Evict(EvictionRanking.Victim victim) implements Command {}

    private record FromRuntime(RuntimeEvent event) implements Command {}

    private record Relist() implements Command {}

    private record Relisted(@Nullable RuntimeListing listing) implements Command {}

    private record FromWorker(PodReport report) implements Command {}

    private record Replace(String uid) implements Command {}

    /** Creates an agent that stops when it fails; see {@link NodeAgentSupervisor}. */
    static Behavior<Command> create(Parts parts) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new NodeAgent(context, timers, parts)));
    }

    private NodeAgent(ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts) {
        super(context);
        this.parts = parts;
        this.timers = timers;
        this.subscriptions = new AgentSubscriptions(parts);
        this.machine = new Machine(parts.settings(), parts.volumes(), parts.clock(), Path.of("/proc"));
        this.admitted = new AllocatedPods(parts.settings(), parts.feed(), machine::pressures);
        this.workers = new PodWorkers(context, context.messageAdapter(PodReport.class, FromWorker::new), parts.clock());
        start();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Command.class, this::on)
                .onSignal(ChildFailed.class, this::failed)
                .onSignal(Terminated.class, ended -> this)
                .onSignal(PostStop.class, signal -> {
                    subscriptions.close();
                    return this;
                })
                .build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Ping ping -> ping.replyTo().tell(synced ? "" : "the node agent has not found its pods yet");
            case ShutDown(var done) -> {
                if (!shutDown(done)) {
                    return Behaviors.stopped();
                }
            }
            case StopPod(var uid, var order) -> workers.tell(uid, new PodWorker.ShutDown(order));
            case Start start -> start();
            case Inventory inventory -> run(inventory);
            case StartFailed failed -> {
                getContext().getLog().info("cannot start yet, retrying: {}", Failures.text(failed.why()));
                timers.startSingleTimer(new Start(), START_RETRY);
            }
            case PodChanged changed -> {
                TraceSpan span = Tracing.ofChange(changed.change().revision(), "node-agent");
                podChanged(changed.change());
                services().qosGroups().update();
                span.end();
            }
            case Synced done -> {
                synced = true;
                leftovers.forEach(this::orphan);
                leftovers = Set.of();
            }
            case ReferenceChanged changed ->
                index.readersOf(changed.key()).forEach(uid -> workers.tell(uid, new PodWorker.ReferencesChanged()));
            case FromRuntime event -> on(event.event());
            case Evict(var victim) -> workers.tell(victim.uid(), new PodWorker.Evict(victim.message()));
            case Relist relist -> relist();
            case Relisted relisted -> {
                if (relisted.listing() != null) {
                    compare(relisted.listing());
                }
            }
            case FromWorker report -> on(report.report());
            case Replace replace -> replace(replace.uid());
        }
        return this;
    }

    private void start() {
        // With an outdated view, pods would look like the remains of unknown pods.
        CompletionStage<Command> inventory = parts.feed()
                .catchUp()
                .thenCompose(head -> parts.runtime().version())
                .thenCompose(version -> parts.runtime()
                        .status()
                        .thenCombine(list(), (status, listing) -> new Inventory(version, status, listing)));
        getContext().pipeToSelf(inventory, (found, failure) -> failure == null ? found : new StartFailed(failure));
    }

    private CompletionStage<RuntimeListing> list() {
        return RuntimeListing.of(parts.runtime(), parts.settings().name());
    }

    private void run(Inventory inventory) {
        NodeAgentSettings settings = parts.settings();
        NodeFacts facts = machine.facts(inventory.version().forNodeInfo(), inventory.status());
        services = NodeAgentDependencies.of(parts, facts, inventory.version(), admitted);
        register(inventory.version().forNodeInfo());
        getContext().spawn(FenceKeeper.create(parts, services.fence()), "fence-keeper");
        getContext().spawn(Housekeeping.create(parts, machine), "housekeeping");
        ActorRef<EvictionRanking.Victim> victims =
                getContext().messageAdapter(EvictionRanking.Victim.class, Evict::new);
        getContext().spawn(PressureEviction.create(parts, machine, victims), "pressure-eviction");
        lastSeen.putAll(inventory.listing().byPod());
        Set<String> found = new HashSet<>(lastSeen.keySet());
        found.addAll(new PodFolders(settings.paths()).uids());
        found.addAll(parts.volumes().mountedPods());
        leftovers = found;
        subscribe();
        timers.startTimerWithFixedDelay("relist", new Relist(), settings.relistInterval());
    }

    private void register(String runtimeVersion) {
        NodeRegistration.Parts its = NodeRegistration.Parts.of(parts);
        registration = getContext().spawn(NodeRegistration.create(its, machine, runtimeVersion), "registration");
    }

    /** False if the agent does not know its pods yet; then they are left to {@link ContainerShutdown}. */
    private boolean shutDown(CompletableFuture<Void> done) {
        if (!synced || registration == null) {
            done.complete(null);
            return false;
        }
        machine.shutDown();
        workers.hold(
                PodShutdown.untilBoot(parts.settings().shutdown(), parts.clock().instant()));
        ActorRef<Command> self = getContext().getSelf();
        getContext().spawn(NodeShutdown.create(parts, registration, self, done), "shutdown");
        return true;
    }

    private void subscribe() {
        ActorRef<Command> self = getContext().getSelf();
        subscriptions.followExits(event -> self.tell(new FromRuntime(event)));
        subscriptions.followReferences(index, key -> self.tell(new ReferenceChanged(key)));
        subscriptions.followPods(change -> self.tell(new PodChanged(change)), () -> self.tell(new Synced()));
    }

    /** A pod that cannot be read must not stop the others. */
    private void podChanged(Change change) {
        String uid = change.object().header().uid();
        if (change.type() == Change.Type.DELETED) {
            admitted.remove(uid);
            workers.tell(uid, new PodWorker.Absent());
            return;
        }
        try {
            changed(uid, PodObject.of(change.object()));
        } catch (RuntimeException e) {
            getContext().getLog().warn("cannot read {}", change.object(), e);
        }
    }

    private void changed(String uid, PodObject pod) {
        index.reads(uid, PodObjectReferences.of(pod.pod()));
        if (workers.has(uid)) {
            workers.tell(uid, new PodWorker.Desired(pod));
        } else {
            boolean fresh = !leftovers.contains(uid) && !lastSeen.containsKey(uid);
            begin(uid, pod, fresh, !fresh);
        }
        if (Pods.hasTerminalPhase(pod.pod())) {
            admitted.remove(uid);
        }
    }

    private void begin(String uid, PodObject pod, boolean fresh, boolean open) {
        PodWorkerState.Rejection rejection =
                open ? null : admitted.check(pod, services().node());
        spawn(uid, fresh).tell(rejection == null ? new PodWorker.Desired(pod) : new PodWorker.Reject(pod, rejection));
        if (rejection == null) {
            admitted.add(uid, pod.pod());
        }
    }

    private Behavior<Command> failed(ChildFailed signal) {
        workers.failed(signal.getRef()).ifPresent(replacement -> {
            String uid = replacement.uid();
            getContext()
                    .getLog()
                    .error(
                            "the worker of pod {} failed, restarting it in {}",
                            uid,
                            replacement.pause(),
                            signal.cause());
            timers.startSingleTimer(new Replace(uid), new Replace(uid), replacement.pause());
        });
        return this;
    }

    /** Replaces a failed worker; the new one observes everything again, as after a restart of the agent. */
    private void replace(String uid) {
        StoredObject object = parts.feed().list(subscriptions.ours()).objects().stream()
                .filter(pod -> pod.header().uid().equals(uid))
                .findFirst()
                .orElse(null);
        if (object == null) {
            spawn(uid, false).tell(new PodWorker.Absent());
            return;
        }
        PodObject pod = PodObject.of(object);
        begin(uid, pod, false, admitted.has(uid) || Pods.hasTerminalPhase(pod.pod()));
    }

    private NodeAgentDependencies services() {
        if (services == null) {
            throw new IllegalStateException("not started");
        }
        return services;
    }

    private ActorRef<PodWorker.Command> spawn(String uid, boolean fresh) {
        return workers.spawn(services().pods(), uid, fresh);
    }

    /** Removes a pod that is on this node but not in the API. */
    private void orphan(String uid) {
        if (!workers.has(uid)) {
            getContext().getLog().info("removing the remains of pod {}", uid);
            spawn(uid, false).tell(new PodWorker.Absent());
        }
    }

    private void on(RuntimeEvent event) {
        switch (event) {
            // If the worker has not seen it start yet, it checks again when it claims the id.
            case RuntimeEvent.Exited(var id, int code, var at) ->
                workers.tell(index.podOfEnded(id), new PodWorker.Ended(id));
            case RuntimeEvent.OutOfMemory oom -> {}
            case RuntimeEvent.Relist relist -> relist();
        }
    }

    private void on(PodReport report) {
        switch (report) {
            case PodReport.Ids(var uid, var ids) ->
                index.claim(uid, ids).forEach(id -> workers.tell(uid, new PodWorker.Ended(id)));
            case PodReport.Finished finished -> {
                workers.finished(finished.uid());
                admitted.remove(finished.uid());
                lastSeen.remove(finished.uid());
                index.forget(finished.uid());
            }
        }
    }

    private void relist() {
        getContext().pipeToSelf(list(), (listing, failure) -> {
            if (failure != null) {
                getContext().getLog().warn("cannot list the runtime's containers: {}", Failures.text(failure));
            }
            return new Relisted(listing);
        });
    }

    private void compare(RuntimeListing listing) {
        services().qosGroups().update();
        index.forgetStrays();
        Map<String, Set<String>> seen = listing.byPod();
        Set<String> uids = new HashSet<>(seen.keySet());
        uids.addAll(lastSeen.keySet());
        for (String uid : uids) {
            if (!seen.getOrDefault(uid, Set.of()).equals(lastSeen.getOrDefault(uid, Set.of()))) {
                workers.tell(uid, new PodWorker.LookAgain());
            }
            if (synced && seen.containsKey(uid) && !workers.has(uid)) {
                orphan(uid);
            }
        }
        lastSeen.clear();
        lastSeen.putAll(seen);
        services().lookAfterLogs().accept(listing);
    }
}
