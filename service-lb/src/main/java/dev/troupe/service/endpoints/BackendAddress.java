package dev.troupe.service.endpoints;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpAddress;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * One address of a pod, or of another server, behind a Service. Equal ones of one Service give equal endpoints.
 *
 * @param zone of the pod's node; empty for none
 * @param pod null for another server
 * @param original the address in a user's Endpoints, if it comes from there
 */
record BackendAddress(
        Id id,
        boolean ready,
        boolean serving,
        String zone,
        @Nullable PodEndpoint pod,
        @Nullable JsonNode original) {
    /** The order in slices and Endpoints. */
    static final Comparator<Id> ORDER = Comparator.comparing(Id::address).thenComparing(Id::uid);

    /** @param uid of its target, because pods with the host's network share an address; empty for none */
    record Id(IpAddress address, String uid) {}

    boolean terminating() {
        return pod != null && pod.terminating();
    }
}
