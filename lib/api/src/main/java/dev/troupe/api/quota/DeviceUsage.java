package dev.troupe.api.quota;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.view.PodView;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The devices of a ResourceClaim: the most that it can get of each class, whether it is allocated or not. Devices of a class with an
 * extended resource also count as requests of this resource.
 */
public final class DeviceUsage {
    static final String CLASS = ".deviceclass.resource.k8s.io/devices";
    private static final String IMPLICIT = "requests.deviceclass.resource.kubernetes.io/";

    /** The largest allocation, which a request for all devices may get. */
    private static final long ALL = 32;

    private DeviceUsage() {}

    /** The other objects on which the usage of a claim depends. */
    public interface Related {
        /** No class has an extended resource. */
        Related NONE = new Related() {
            @Override
            public String extendedResource(String deviceClass) {
                return "";
            }

            @Override
            public Optional<PodView> requester(JsonNode claim) {
                return Optional.empty();
            }
        };

        /** Empty if the class has none, or does not exist. */
        String extendedResource(String deviceClass);

        /** The pod for whose extended resources the claim was made. Its requests count already. */
        Optional<PodView> requester(JsonNode claim);
    }

    static void add(JsonNode claim, Related related, Map<String, Quantity> used, Instant now) {
        Map<String, Quantity> counted = new HashMap<>();
        related.requester(claim).ifPresent(pod -> PodUsage.add(pod, counted, now));
        byClass(claim).forEach((deviceClass, devices) -> {
            used.put(deviceClass + CLASS, devices);
            String resource = related.extendedResource(deviceClass);
            if (!resource.isEmpty()) {
                for (String name : List.of(IMPLICIT + deviceClass, "requests." + resource)) {
                    Quantity more = devices.subtract(counted.getOrDefault(name, Quantity.ZERO));
                    if (more.signum() > 0) {
                        used.merge(name, more, Quantity::add);
                    }
                }
            }
        });
    }

    private static Map<String, Quantity> byClass(JsonNode claim) {
        Map<String, Quantity> devices = new HashMap<>();
        for (JsonNode request : claim.at("/spec/devices/requests")) {
            Iterable<JsonNode> alternatives =
                    request.has("exactly") ? List.of(request.path("exactly")) : request.path("firstAvailable");
            Map<String, Long> maxCounts = new HashMap<>();
            for (JsonNode alternative : alternatives) {
                long count = Json.text(alternative, "allocationMode").equals("All")
                        ? ALL
                        : alternative.path("count").asLong(1);
                maxCounts.merge(Json.text(alternative, "deviceClassName"), count, Math::max);
            }
            maxCounts.forEach((deviceClass, count) -> devices.merge(deviceClass, Quantity.of(count), Quantity::add));
        }
        return devices;
    }
}
