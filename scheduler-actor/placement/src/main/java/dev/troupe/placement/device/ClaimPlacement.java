package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What must be written before a pod may be bound to a node.
 *
 * @param extendedStatus the pod's {@code status.extendedResourceClaimStatus}; null for none
 */
public record ClaimPlacement(List<Entry> claims, @Nullable ObjectNode extendedStatus) {
    /**
     * A claim to reserve for the pod.
     *
     * @param allocation the allocation to write into the claim, or null if the claim has one already
     */
    public record Entry(DeviceClaim claim, @Nullable ObjectNode allocation) {
        /** Whether the claim must be created first. */
        public boolean isNew() {
            return claim.object().revision() == 0;
        }
    }
}
