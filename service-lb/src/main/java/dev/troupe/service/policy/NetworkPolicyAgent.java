package dev.troupe.service.policy;

import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.WorkLimit;
import dev.troupe.controller.HostLoop;
import dev.troupe.controller.InformerBehavior;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.service.Omissions;
import dev.troupe.service.RejectedRules;
import dev.troupe.service.policy.plan.Policy;
import dev.troupe.service.policy.plan.PolicyPlan;
import dev.troupe.service.policy.plan.PolicyPod;
import dev.troupe.service.port.PacketFilter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the node's tables of policies in step with NetworkPolicies, pods and namespaces. Changes during a transaction go
 * into the next one. Starting pods wait here until the table contains them.
 */
public final class NetworkPolicyAgent extends InformerBehavior<NetworkPolicyAgent.Command> {

    /** Policies and namespaces come first, so that no pod is evaluated without those that are older. */
    private static final List<String> FOLLOWED =
            List.of(Resources.NETWORK_POLICIES, Resources.NAMESPACES, Resources.PODS);

    private final Parts parts;
    private final TimerScheduler<Command> timers;
    private final HostLoop<Command> loop;
    private final PolicyPlan plan;

    /** Up to which revision a pod is known: a pod that was read directly may be newer than the pending changes. */
    private final Map<ResourceKey, Long> revisions = new HashMap<>();

    /** Addresses by the uids of this node's pods, as the runtime has reported them. */
    private final Map<String, List<String>> admitted = new HashMap<>();

    /** The policies that allow nothing because nft has rejected their rules. */
    private final Map<ResourceKey, Policy> rejected = new HashMap<>();

    /** The stored policies of which this node knows only the name. */
    private final Set<ResourceKey> unknown = new HashSet<>();

    private List<CompletableFuture<Void>> waiting = new ArrayList<>();
    private boolean isVerificationDue;

    /** Messages of this actor. */
    public sealed interface Command {}

    record Admit(ResourceKey pod, String uid, List<String> addresses, CompletableFuture<Void> done)
            implements Command {}

    record Verify() implements Command {}

    private record Changed(Change change) implements Command {}

    private record Complete() implements Command {}

    private record Apply() implements Command {}

    private record RetryRejected() implements Command {}

    /** @param policies those in the transaction, by {@code namespace/name} */
    private record Applied(
            List<CompletableFuture<Void>> admitted,
            Map<String, Policy> policies,
            @Nullable Throwable failure) implements Command {}

    /**
     * The dependencies of an agent.
     *
     * @param node this node's name
     * @param bridge the network device that connects its pods
     * @param dnsAddress the address at which the node serves DNS, or empty if it does not
     * @param omissions receives policies and pods that no rule can express
     * @param blocking runs tasks that block briefly
     */
    public record Parts(
            String node,
            String bridge,
            String dnsAddress,
            PodPolicyBarrier gate,
            PacketFilter ruleset,
            Omissions omissions,
            ChangeFeed feed,
            Executor blocking) {}

    /** Creates an actor that restarts with a back-off after a failure. */
    public static Behavior<Command> create(Parts parts) {
        Behavior<Command> agent = Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new NetworkPolicyAgent(context, timers, parts)));
        return Behaviors.supervise(agent).onFailure(BackOff.HOST.restart());
    }

    private NetworkPolicyAgent(ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts) {
        super(context, Command.class);
        this.parts = parts;
        this.timers = timers;
        this.loop = new HostLoop<>(context, timers, new Apply(), this::apply);
        this.plan = new PolicyPlan(parts.bridge(), parts.dnsAddress());
        parts.gate().attend(context.getSelf());
        // Until everything is known, the table stays as the last process left it.
        follow(parts.feed(), FOLLOWED, Changed::new, new Complete());
    }

    @Override
    protected void on(Command command) {
        switch (command) {
            case Changed changed -> {
                changed(changed.change());
                loop.request();
            }
            case Complete all -> {
                loop.loaded();
                loop.request();
            }
            case Admit admit -> {
                admit(admit);
                loop.request();
            }
            case Verify verify -> {
                isVerificationDue = true;
                loop.poll();
            }
            case Apply apply -> loop.request();
            case RetryRejected retry -> {
                rejected.values().forEach(plan::policy);
                rejected.clear();
                loop.request();
            }
            case Applied applied -> applied(applied);
        }
    }

    private void changed(Change change) {
        StoredObject object = change.object();
        ResourceKey key = object.key();
        boolean gone = change.type() == Change.Type.DELETED;
        switch (key.resource()) {
            case Resources.NETWORK_POLICIES -> {
                rejected.remove(key);
                unknown.remove(key);
                if (gone) {
                    parts.omissions().settled(title(object.key()));
                    plan.policyGone(key);
                } else {
                    plan.policy(policy(object));
                }
            }
            case Resources.NAMESPACES ->
                plan.namespace(key.name(), gone ? Map.of() : object.header().labels());
            default -> {
                if (object.revision() < revisions.getOrDefault(key, 0L) && !change.wentBack()) {
                    return;
                }
                if (gone) {
                    parts.omissions().settled(title(object.key()));
                    revisions.remove(key);
                    admitted.remove(object.header().uid());
                    plan.podGone(key);
                } else {
                    seen(object);
                }
            }
        }
    }

    private static String title(ResourceKey key) {
        return (key.resource().equals(Resources.PODS) ? "Pod " : "NetworkPolicy ") + key.namespace() + "/" + key.name();
    }

    /** An unreadable policy must not open the pods that it selects. */
    private Policy policy(StoredObject object) {
        try {
            Policy policy = WorkLimit.call(() -> Policy.of(object.key(), object.view()));
            // The plan must not meet a policy that fails, because it would be left half changed.
            WorkLimit.run(() -> PolicyPlan.trial(List.of(policy)));
            parts.omissions().settled(title(object.key()));
            return policy;
        } catch (RuntimeException odd) {
            parts.omissions().leftOut(object.key(), title(object.key()), "allows nothing", Failures.text(odd));
            return Policy.closed(object.key(), object.view());
        }
    }

    /** Returns whether the pod could be read. If not, it keeps its place in the rules, without which no policy would hold for it. */
    private boolean seen(StoredObject pod) {
        revisions.put(pod.key(), pod.revision());
        Optional<PolicyPod> read;
        try {
            read = PolicyPod.of(
                    pod, parts.node(), admitted.getOrDefault(pod.header().uid(), List.of()));
        } catch (RuntimeException odd) {
            parts.omissions().leftOut(pod.key(), title(pod.key()), "is not updated in the rules", Failures.text(odd));
            return false;
        }
        read.ifPresentOrElse(plan::pod, () -> plan.podGone(pod.key()));
        return true;
    }

    /** The pod is read directly, since its node may know it a moment before this agent does. */
    private void admit(Admit admit) {
        StoredObject pod = parts.feed()
                .find(admit.pod())
                .filter(found -> found.header().uid().equals(admit.uid()))
                .or(() -> findByUid(admit))
                .orElse(null);
        if (pod == null && loop.isLoaded()) {
            // It was deleted meanwhile, and will not start.
            admit.done().complete(null);
            return;
        }
        admitted.put(admit.uid(), admit.addresses());
        if (pod != null && pod.revision() >= revisions.getOrDefault(pod.key(), 0L) && !seen(pod)) {
            admit.done().completeExceptionally(new IllegalStateException("the network policies cannot take this pod"));
            return;
        }
        waiting.add(admit.done());
    }

    /** A static pod has a key of its own in the feed, because another pod may have its name. */
    private Optional<StoredObject> findByUid(Admit admit) {
        FeedFilter filter = FeedFilter.of(Resources.PODS)
                .onNode(parts.node())
                .matching(pod -> pod.header().uid().equals(admit.uid()));
        return parts.feed().list(filter).objects().stream().findFirst();
    }

    /** The feed sends no change for a policy whose row is damaged, and a worker's none for its deletion. */
    private void followUnreadablePolicies() {
        Set<ResourceKey> unreadable = parts.feed().unreadable();
        for (ResourceKey key : List.copyOf(unknown)) {
            // A repaired policy stays closed until its change arrives.
            if (!unreadable.contains(key) && parts.feed().find(key).isEmpty()) {
                unknown.remove(key);
                parts.omissions().settled(title(key));
                plan.policyGone(key);
            }
        }
        for (ResourceKey key : unreadable) {
            if (key.resource().equals(Resources.NETWORK_POLICIES)
                    && parts.feed().find(key).isEmpty()
                    && unknown.add(key)) {
                parts.omissions()
                        .leftOut(title(key), "isolates all pods of its namespace", UnreadableObjects.problem(key));
                plan.policy(Policy.unknown(key));
            }
        }
    }

    private void apply() {
        followUnreadablePolicies();
        List<CompletableFuture<Void>> included = waiting;
        waiting = new ArrayList<>();
        String changes = plan.table().take();
        String script = changes.isEmpty() && isVerificationDue ? plan.table().probe() : changes;
        isVerificationDue = false;
        if (script.isEmpty()) {
            included.forEach(done -> done.complete(null));
            return;
        }
        Map<String, Policy> policies = plan.inForce();
        loop.run(
                CompletableFuture.runAsync(() -> run(script, policies), parts.blocking()),
                (done, failure) -> new Applied(included, policies, failure));
    }

    private void run(String script, Map<String, Policy> policies) {
        try {
            parts.ruleset().apply(script);
        } catch (IOException e) {
            throw new UncheckedIOException(RejectedRules.explain(
                    e,
                    parts.ruleset(),
                    List.copyOf(policies.keySet()),
                    some -> PolicyPlan.trial(some.stream().map(policies::get).toList())));
        }
    }

    private void applied(Applied applied) {
        Throwable failure = applied.failure();
        if (failure == null) {
            applied.admitted().forEach(done -> done.complete(null));
            loop.succeeded();
            return;
        }
        getContext().getLog().warn("cannot apply network policies, retrying: {}", Failures.text(failure));
        plan.table().lost();
        waiting.addAll(applied.admitted());
        Map<String, Policy> present = plan.inForce();
        RejectedRules.of(failure).forEach((name, problem) -> {
            if (present.get(name) instanceof Policy policy
                    && policy.equals(applied.policies().get(name))) {
                close(policy, problem);
            }
        });
        loop.backOff();
    }

    /** Its former rules are no substitute: they may allow what the policy now forbids. */
    private void close(Policy policy, String problem) {
        parts.omissions().leftOut(policy.key(), title(policy.key()), "allows nothing", problem);
        plan.policy(policy.closed());
        rejected.put(policy.key(), policy);
        timers.startSingleTimer(new RetryRejected(), RejectedRules.RETRY);
    }
}
