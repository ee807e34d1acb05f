package dev.troupe.service.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the cluster IPs and the IP families of Service objects. */
public final class ClusterIps {
    private ClusterIps() {}

    /**
     * Returns a Service's cluster IPs: at most one of each family, the primary one first. A headless Service and an
     * external name have none.
     */
    public static List<IpAddress> of(JsonNode service) {
        List<IpAddress> addresses = new ArrayList<>(2);
        IpAddress.read(ServiceSpecs.clusterIp(service)).ifPresent(primary -> {
            addresses.add(primary);
            IpAddress.read(service.at("/spec/clusterIPs/1").asText())
                    .filter(second -> second.isV4() != primary.isV4())
                    .ifPresent(addresses::add);
        });
        return addresses;
    }

    /** The primary family first; never empty. */
    public static List<IpFamily> families(JsonNode service) {
        List<IpFamily> named = Json.texts(service.at("/spec/ipFamilies")).stream()
                .map(IpFamily::named)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        return named.isEmpty()
                ? List.of(of(service).stream().map(IpFamily::of).findFirst().orElse(IpFamily.V4))
                : named;
    }
}
