package dev.troupe.placement;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.WorkLimit;
import dev.troupe.api.select.NodeSelectorTerm;
import dev.troupe.api.select.Taint;
import dev.troupe.api.select.Toleration;
import dev.troupe.api.view.AffinityView;
import dev.troupe.api.view.ConditionView;
import dev.troupe.api.view.PodSpecView;
import dev.troupe.api.view.PodView;
import dev.troupe.placement.device.ClaimReference;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.PodClaims;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the scheduler keeps of a pod. It is read from the {@link PodView} once for each change.
 *
 * @param object the parsed object
 * @param nodeName the node to which it is bound, empty while it is pending
 * @param finished whether the pod has succeeded or failed, so that it uses no resources of its node any more
 * @param gated whether the pod has scheduling gates and must wait
 * @param rank the priority of the pod
 * @param nodeSelector the labels that its node must have
 * @param requiredTerms required node affinity of which one term must match, null if the pod has none
 * @param preferred the preferred node affinity of the pod
 * @param affinity the affinity and anti-affinity to other pods
 * @param spread the topology spread constraints of the pod
 * @param claims the PersistentVolumeClaims of the pod
 * @param deviceClaims the ResourceClaims of the pod
 * @param refusal the message of its PodScheduled condition, empty for none
 */
public record PodInfo(
        StoredObject object,
        String nodeName,
        boolean finished,
        boolean gated,
        String schedulerName,
        PodPriority rank,
        PodRequests requests,
        List<Toleration> tolerations,
        Map<String, String> nodeSelector,
        @Nullable List<NodeSelectorTerm> requiredTerms,
        List<AffinityView.PreferredNodes> preferred,
        List<HostPort> hostPorts,
        PodAffinity affinity,
        List<SpreadConstraint> spread,
        List<ResourceKey> claims,
        List<ClaimReference> deviceClaims,
        String refusal) {
    private static final byte[] NO_TEXT = {};
    private static final String DEFAULT_SCHEDULER = "default-scheduler";

    public static PodInfo of(StoredObject object, ScalarResourceIndex names) {
        PodView pod = object.asPod();
        PodSpecView spec = pod.spec();
        String scheduler = spec.schedulerName();
        AffinityView affinity = spec.affinity();
        return new PodInfo(
                object,
                object.header().nodeName(),
                pod.status().isFinished(),
                !spec.schedulingGates().isEmpty(),
                scheduler.isEmpty() ? DEFAULT_SCHEDULER : scheduler,
                PodPriority.of(pod),
                PodRequests.of(pod, names),
                spec.tolerations(),
                Map.copyOf(spec.nodeSelector()),
                affinity.requiredNodes(),
                List.copyOf(affinity.preferredNodes()),
                HostPort.of(spec),
                PodAffinity.of(affinity, object.key().namespace()),
                SpreadConstraint.of(
                        spec.topologySpreadConstraints(), object.header().labels()),
                PodClaims.of(object.key().name(), spec).stream()
                        .map(name -> new ResourceKey(
                                Resources.PERSISTENT_VOLUME_CLAIMS, object.key().namespace(), name))
                        .toList(),
                ClaimReference.of(pod),
                refusal(pod.status().condition("PodScheduled")));
    }

    public ResourceKey key() {
        return object.key();
    }

    public String uid() {
        return object.header().uid();
    }

    public int priority() {
        return rank.value();
    }

    /** The node on which other pods are deleted for this one; empty for none. */
    public String nominatedNode() {
        return rank.nominatedNode();
    }

    /** A copy without what only pending pods need: the object's text, and the rules for the choice of a node. */
    PodInfo placed() {
        return with(object.header());
    }

    /** A copy with another uid, which reserves resources for this pod. */
    PodInfo reserved(String uidPrefix) {
        ObjectHeader header = object.header();
        return with(new ObjectHeader(uidPrefix + uid(), header.labels(), header.owners(), false, header.nodeName()));
    }

    /** A copy as the scheduler would get it from the pod's controller. */
    PodInfo unbound() {
        return new PodInfo(
                object,
                "",
                finished,
                gated,
                schedulerName,
                rank,
                requests,
                tolerations,
                nodeSelector,
                requiredTerms,
                preferred,
                hostPorts,
                affinity,
                spread,
                claims,
                deviceClaims,
                refusal);
    }

    private PodInfo with(ObjectHeader header) {
        return new PodInfo(
                new StoredObject(object.key(), object.revision(), header, NO_TEXT),
                nodeName,
                finished,
                gated,
                schedulerName,
                rank,
                requests,
                List.of(),
                Map.of(),
                null,
                List.of(),
                hostPorts,
                affinity,
                List.of(),
                claims,
                deviceClaims,
                refusal);
    }

    /** The uid of the controlling owner, empty for none. */
    public String controllerUid() {
        for (ObjectHeader.Owner owner : object.header().owners()) {
            if (owner.controller()) {
                return owner.uid();
            }
        }
        return "";
    }

    /** Whether one of its tolerations matches the taint. */
    public boolean tolerates(Taint taint) {
        WorkLimit.spend(tolerations.size());
        for (int i = 0; i < tolerations.size(); i++) {
            if (tolerations.get(i).tolerates(taint)) {
                return true;
            }
        }
        return false;
    }

    private static String refusal(ConditionView scheduled) {
        return scheduled.isFalse() ? scheduled.reason() + ": " + scheduled.message() : "";
    }
}
