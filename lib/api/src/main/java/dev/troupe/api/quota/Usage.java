package dev.troupe.api.quota;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.OldAnnotations;
import dev.troupe.api.Resources;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.view.PodView;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** The amounts of all resources that one object uses, by their names in quotas. */
public final class Usage {
    static final String CLASS = ".storageclass.storage.k8s.io/";
    private static final String STORAGE = "requests.storage";
    private static final Quantity ONE = Quantity.of(1);

    private Usage() {}

    /**
     * @param resource the resource of the object, as {@code pods} or {@code deployments.apps}
     * @param object the object with all defaults
     */
    public static Map<String, Quantity> of(String resource, JsonNode object, DeviceUsage.Related related, Instant now) {
        Map<String, Quantity> used = new TreeMap<>();
        used.put("count/" + resource, ONE);
        switch (resource) {
            case Resources.PODS -> PodUsage.add(PodView.of(object), used, now);
            case Resources.SERVICES -> addService(object.path("spec"), used);
            case Resources.PERSISTENT_VOLUME_CLAIMS -> addClaim(object, used);
            case Resources.RESOURCE_CLAIMS -> DeviceUsage.add(object, related, used, now);
            case Resources.SECRETS,
                    Resources.CONFIG_MAPS,
                    Resources.RESOURCE_QUOTAS,
                    Resources.REPLICATION_CONTROLLERS -> used.put(resource, ONE);
            default -> {}
        }
        return used;
    }

    /** A load balancer also has a node port for each port, unless the service refuses them. */
    private static void addService(JsonNode spec, Map<String, Quantity> used) {
        used.put(Resources.SERVICES, ONE);
        String type = Json.text(spec, "type");
        boolean balanced = type.equals("LoadBalancer");
        if (balanced) {
            used.put("services.loadbalancers", ONE);
        }
        boolean allocates = spec.path("allocateLoadBalancerNodePorts").asBoolean(true);
        long ports = 0;
        if (type.equals("NodePort") || (balanced && allocates)) {
            ports = spec.path("ports").size();
        } else if (balanced) {
            ports = spec.path("ports")
                    .valueStream()
                    .filter(port -> port.path("nodePort").asInt() != 0)
                    .count();
        }
        if (ports > 0) {
            used.put("services.nodeports", Quantity.of(ports));
        }
    }

    private static void addClaim(JsonNode claim, Map<String, Quantity> used) {
        used.put(Resources.PERSISTENT_VOLUME_CLAIMS, ONE);
        String storageClass = OldAnnotations.storageClass(claim);
        if (!storageClass.isEmpty()) {
            used.put(storageClass + CLASS + Resources.PERSISTENT_VOLUME_CLAIMS, ONE);
        }
        Quantity requested = Quantity.parseOrNull(
                claim.at("/spec/resources/requests/storage").asText(""));
        if (requested == null) {
            return;
        }
        // While a volume shrinks back after a failed expansion, the larger size counts.
        Quantity allocated = Quantity.parseOrNull(
                claim.at("/status/allocatedResources/storage").asText(""));
        Quantity size = whole(allocated != null && allocated.compareTo(requested) > 0 ? allocated : requested);
        used.put(STORAGE, size);
        if (!storageClass.isEmpty()) {
            used.put(storageClass + CLASS + STORAGE, size);
        }
    }

    /** Fractions of bytes are rounded up. */
    private static Quantity whole(Quantity size) {
        return size.milliValue() % 1000 == 0 ? size : Quantity.of(size.value());
    }
}
