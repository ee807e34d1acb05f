package dev.troupe.workload.claim;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.PodResourceClaimView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodResourceClaims;
import dev.troupe.workload.claim.plan.Reservations;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Follows pods and their ResourceClaims. A key is a pod, which gets its claims ({@link ClaimSupply}), or a claim, which loses the pods
 * that have ended ({@link ClaimRelease}). The scheduler allocates the devices. A bound pod that has lost them is ended
 * ({@link StrandedPods}).
 */
public final class ResourceClaimController implements Reconciler<ResourceKey> {
    static final String COMPONENT = "resource-claim-controller";

    private final ChangeFeed feed;
    private final ClaimSupply supply;
    private final ClaimRelease release;
    private final StrandedPods stranded;

    /** The claims and templates that each pod names, while it may still start. */
    private final Map<ResourceKey, Set<ResourceKey>> namedByPod = new HashMap<>();

    private final Map<ResourceKey, Set<ResourceKey>> podsByNamed = new HashMap<>();

    private ResourceClaimController(Controller.Context context) {
        ObjectWriter writer = new ObjectWriter(context, COMPONENT);
        this.feed = context.feed();
        this.supply = new ClaimSupply(context, writer);
        this.release = new ClaimRelease(context, writer);
        this.stranded = new StrandedPods(context, writer);
    }

    /** Creates the actor that runs once in the cluster. */
    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return Behaviors.setup(actor -> ReconcileLoop.create(context, new ResourceClaimController(context)));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.PODS).matching(PodResourceClaims::mayExist),
                FeedFilter.of(Resources.RESOURCE_CLAIMS),
                FeedFilter.of(Resources.RESOURCE_CLAIM_TEMPLATES));
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        ResourceKey key = change.object().key();
        if (key.resource().equals(Resources.PODS)) {
            podChanged(change.object(), change.type() == Change.Type.DELETED, queue);
            return;
        }
        podsByNamed.getOrDefault(key, Set.of()).forEach(queue);
        if (key.resource().equals(Resources.RESOURCE_CLAIMS)) {
            queue.accept(key);
        }
    }

    private void podChanged(StoredObject pod, boolean deleted, Consumer<ResourceKey> queue) {
        ResourceKey key = pod.key();
        for (ResourceKey named : namedByPod.getOrDefault(key, Set.of())) {
            Set<ResourceKey> pods = podsByNamed.get(named);
            if (pods != null && pods.remove(key) && pods.isEmpty()) {
                podsByNamed.remove(named);
            }
        }
        namedByPod.remove(key);
        Set<ResourceKey> named = claims(pod);
        if (deleted || Reservations.isDone(pod)) {
            named.forEach(queue);
            return;
        }
        for (PodResourceClaimView entry : pod.asPod().spec().resourceClaims()) {
            if (!entry.resourceClaimTemplateName().isEmpty()) {
                named.add(new ResourceKey(
                        Resources.RESOURCE_CLAIM_TEMPLATES, key.namespace(), entry.resourceClaimTemplateName()));
            }
        }
        namedByPod.put(key, named);
        named.forEach(object ->
                podsByNamed.computeIfAbsent(object, missing -> new HashSet<>()).add(key));
        queue.accept(key);
    }

    static Set<ResourceKey> claims(StoredObject pod) {
        Set<ResourceKey> claims = new HashSet<>();
        for (String name : PodResourceClaims.names(pod.asPod())) {
            claims.add(new ResourceKey(Resources.RESOURCE_CLAIMS, pod.key().namespace(), name));
        }
        return claims;
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        return feed.find(key)
                .map(object -> key.resource().equals(Resources.PODS) ? reconcilePod(object) : release.of(object))
                .orElseGet(ReconcileResult::nothing);
    }

    private CompletionStage<ReconcileResult> reconcilePod(StoredObject pod) {
        return stranded.lostClaim(pod).map(claim -> stranded.end(pod, claim)).orElseGet(() -> supply.to(pod));
    }
}
