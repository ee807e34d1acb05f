package dev.troupe.workload.claim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.DisruptionTarget;
import dev.troupe.protocol.pod.PodResourceClaims;
import dev.troupe.workload.claim.plan.DeviceTaints;
import dev.troupe.workload.claim.plan.Reservations;
import dev.troupe.workload.claim.plan.RuleEviction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Deletes the pods whose devices have a NoExecute taint that their claim does not tolerate, or no longer. Taints come from
 * ResourceSlices and DeviceTaintRules. A key is a claim, or a rule whose condition reports the progress.
 */
public final class DeviceTaintEviction implements Reconciler<ResourceKey> {
    private static final String COMPONENT = "device-taint-eviction-controller";
    private static final String REASON = "DeletionByDeviceTaintManager";

    /** Each report of a rule reads all claims. */
    private static final Duration REPORT_PAUSE = Duration.ofSeconds(2);

    private final Controller.Context context;
    private final ObjectWriter writer;

    /** The slices with such taints. */
    private final Map<ResourceKey, DeviceTaints> tainted = new HashMap<>();

    /** The rules with the effect NoExecute. They only say which keys to queue. */
    private final Map<ResourceKey, RuleEviction> evicting = new HashMap<>();

    /** How many pods each of these rules has evicted since this controller started. */
    private final Map<ResourceKey, Integer> evicted = new HashMap<>();

    private DeviceTaintEviction(Controller.Context context) {
        this.context = context;
        this.writer = new ObjectWriter(context, COMPONENT);
    }

    /** Creates the actor that runs once in the cluster. */
    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return Behaviors.setup(actor -> ReconcileLoop.create(context, new DeviceTaintEviction(context)));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.DEVICE_TAINT_RULES),
                FeedFilter.of(Resources.RESOURCE_SLICES),
                FeedFilter.of(Resources.RESOURCE_CLAIMS),
                FeedFilter.of(Resources.PODS)
                        .matching(pod -> !pod.header().nodeName().isEmpty() && PodResourceClaims.mayExist(pod)));
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        StoredObject object = change.object();
        String resource = object.key().resource();
        boolean hasTaints = !tainted.isEmpty() || !evicting.isEmpty();
        if (resource.equals(Resources.RESOURCE_SLICES)) {
            sliceChanged(object, change.type() == Change.Type.DELETED, queue);
        } else if (resource.equals(Resources.DEVICE_TAINT_RULES)) {
            ruleChanged(change, queue);
        } else if (hasTaints && resource.equals(Resources.PODS)) {
            podChanged(change, queue);
        } else if (hasTaints) {
            queue.accept(object.key());
            rulesAgainst(object).forEach(queue);
            Optional.ofNullable(change.previous()).stream()
                    .flatMap(this::rulesAgainst)
                    .forEach(queue);
        }
    }

    private void ruleChanged(Change change, Consumer<ResourceKey> queue) {
        StoredObject object = change.object();
        StoredObject previous = change.previous();
        if (change.type() == Change.Type.MODIFIED
                && previous != null
                && previous.header().uid().equals(object.header().uid())
                && previous.metadata().generation() == object.metadata().generation()) {
            return;
        }
        evicting.remove(object.key());
        evicted.remove(object.key());
        if (change.type() == Change.Type.DELETED) {
            return;
        }
        queue.accept(object.key());
        RuleEviction rule = RuleEviction.of(object);
        if (rule.evicts()) {
            evicting.put(object.key(), rule);
            all(Resources.RESOURCE_CLAIMS).stream()
                    .filter(claim -> rule.deadline(claim).isPresent())
                    .forEach(claim -> queue.accept(claim.key()));
        }
    }

    private void podChanged(Change change, Consumer<ResourceKey> queue) {
        Set<ResourceKey> rules = new HashSet<>();
        ResourceClaimController.claims(change.object()).forEach(claim -> {
            queue.accept(claim);
            context.feed().find(claim).stream().flatMap(this::rulesAgainst).forEach(rules::add);
        });
        rules.forEach(queue);
        if (isEviction(change)) {
            rules.forEach(rule -> evicted.merge(rule, 1, Integer::sum));
        }
    }

    /** Whether this change is the deletion of a pod that this controller has marked. */
    private static boolean isEviction(Change change) {
        StoredObject previous = change.previous();
        return previous != null
                && !previous.header().terminating()
                && (change.object().header().terminating() || change.type() == Change.Type.DELETED)
                && change.object().mentions(REASON);
    }

    private Stream<ResourceKey> rulesAgainst(StoredObject claim) {
        return evicting.values().stream()
                .filter(rule -> rule.deadline(claim).isPresent())
                .map(rule -> rule.object().key());
    }

    private void sliceChanged(StoredObject slice, boolean deleted, Consumer<ResourceKey> queue) {
        tainted.remove(slice.key());
        if (deleted || !slice.mentions("\"NoExecute\"")) {
            return;
        }
        DeviceTaints taints = DeviceTaints.of(slice);
        tainted.put(slice.key(), taints);
        all(Resources.RESOURCE_CLAIMS).stream()
                .filter(claim -> taints.deadline(claim).isPresent())
                .forEach(claim -> queue.accept(claim.key()));
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject object = context.feed().find(key).orElse(null);
        if (object == null) {
            return ReconcileResult.nothing();
        }
        return isRule(key) ? report(RuleEviction.of(object)) : evictUsers(object);
    }

    @Override
    public Duration pause(ResourceKey key) {
        return isRule(key) ? REPORT_PAUSE : Duration.ZERO;
    }

    private static boolean isRule(ResourceKey key) {
        return key.resource().equals(Resources.DEVICE_TAINT_RULES);
    }

    private CompletionStage<ReconcileResult> evictUsers(StoredObject claim) {
        List<DeviceTaints> effective = tainted.values().stream()
                .filter(taints -> taints.deadline(claim).isPresent() && isCurrent(taints))
                .toList();
        // Read after the claim, so that a rule that was deleted before the allocation cannot evict its pods.
        List<Instant> byRules = all(Resources.DEVICE_TAINT_RULES).stream()
                .map(RuleEviction::of)
                .filter(RuleEviction::evicts)
                .flatMap(rule -> rule.deadline(claim).stream())
                .toList();
        List<CompletionStage<ReconcileResult>> results = new ArrayList<>();
        for (StoredObject pod : runningUsers(claim)) {
            Stream<Instant> bySlices = effective.stream()
                    .filter(taints -> taints.reaches(pod))
                    .flatMap(taints -> taints.deadline(claim).stream());
            Stream.concat(bySlices, byRules.stream())
                    .min(Comparator.naturalOrder())
                    .ifPresent(deadline -> results.add(evictAt(deadline, pod)));
        }
        return ReconcileResult.all(results);
    }

    private CompletionStage<ReconcileResult> report(RuleEviction rule) {
        StoredObject object = rule.object();
        JsonNode present = Conditions.find(object.view(), RuleEviction.CONDITION);
        long generation = object.metadata().generation();
        if (!rule.evicts() && present.path("observedGeneration").asLong() == generation) {
            return ReconcileResult.nothing();
        }
        List<StoredObject> claims = all(Resources.RESOURCE_CLAIMS);
        Set<ResourceKey> pods = claims.stream()
                .filter(claim -> rule.deadline(claim).isPresent())
                .flatMap(claim -> runningUsers(claim).stream())
                .map(StoredObject::key)
                .collect(Collectors.toSet());
        RuleEviction.Report report = rule.isDryRun()
                ? rule.dryRun(all(Resources.RESOURCE_SLICES), claims, pods)
                : rule.progress(pods, evicted.getOrDefault(object.key(), 0));

        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", object.header().uid());
        ObjectNode status = patch.putObject("status");
        if (present.isObject()) {
            status.putArray("conditions").add(present.<JsonNode>deepCopy());
        }
        ObjectNode condition = Conditions.set(
                        status,
                        RuleEviction.CONDITION,
                        report.inProgress(),
                        context.clock().instant())
                .put("reason", report.reason())
                .put("message", report.message())
                .put("observedGeneration", generation);
        return JsonEquality.same(condition, present)
                ? ReconcileResult.nothing()
                : ReconcileResult.of(writer.strategicStatus(object.key(), patch));
    }

    private List<StoredObject> all(String resource) {
        return context.feed().list(FeedFilter.of(resource)).objects();
    }

    private List<StoredObject> runningUsers(StoredObject claim) {
        return Reservations.pods(claim).stream()
                .flatMap(user -> running(user).stream())
                .toList();
    }

    private boolean isCurrent(DeviceTaints taints) {
        FeedFilter slices = FeedFilter.of(Resources.RESOURCE_SLICES)
                .matching(slice -> slice.header().nodeName().equals(taints.node()));
        return context.feed().list(slices).objects().stream()
                .map(DeviceTaints::of)
                .noneMatch(taints::isOutdatedBy);
    }

    private Optional<StoredObject> running(Reservations.User user) {
        return context.feed()
                .find(user.key())
                .filter(pod -> user.is(pod)
                        && !pod.header().nodeName().isEmpty()
                        && !pod.header().terminating()
                        && !Reservations.isDone(pod));
    }

    private CompletionStage<ReconcileResult> evictAt(Instant deadline, StoredObject pod) {
        Instant now = context.clock().instant();
        if (deadline.isAfter(now)) {
            return CompletableFuture.completedFuture(ReconcileResult.again(Duration.between(now, deadline)));
        }
        String uid = pod.header().uid();
        context.events().record(pod, "", "Normal", "DeviceTaintManagerEviction", "Marking for deletion", COMPONENT);
        ObjectNode patch =
                DisruptionTarget.patch(uid, REASON, "Device Taint manager: deleting due to NoExecute taint", now);
        return ReconcileResult.of(
                writer.strategicStatus(pod.key(), patch).thenCompose(marked -> writer.delete(pod.key(), uid)));
    }
}
