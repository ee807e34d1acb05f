package dev.troupe.protocol.network;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the endpoints of a Service port in its EndpointSlices, for components that connect to pods directly. */
public final class ServiceEndpoints {
    /** The label with the name of a slice's Service. */
    public static final String SERVICE_LABEL = "kubernetes.io/service-name";

    private static final String TCP = "TCP";

    private ServiceEndpoints() {}

    /** An IP address and a port. */
    public record Address(String host, int port) {}

    /** The EndpointSlices of a Service that this node knows, {@link #ofOneFamily of one family}. */
    public static List<JsonNode> slices(ChangeFeed feed, String namespace, String service) {
        List<JsonNode> all = feed
                .list(FeedFilter.of(Resources.ENDPOINT_SLICES)
                        .inNamespace(namespace)
                        .matching(
                                slice -> service.equals(slice.header().labels().get(SERVICE_LABEL))))
                .objects()
                .stream()
                .<JsonNode>map(StoredObject::tree)
                .toList();
        return feed.find(new ResourceKey(Resources.SERVICES, namespace, service))
                .map(found -> ofOneFamily(found.tree(), all))
                .orElse(all);
    }

    /**
     * The slices of the Service's primary family, so that no pod counts twice; all if these have no endpoints.
     */
    public static List<JsonNode> ofOneFamily(JsonNode service, Collection<? extends JsonNode> slices) {
        String family = service.at("/spec/ipFamilies/0").asText();
        List<JsonNode> primary = slices.stream()
                .filter(slice -> Json.text(slice, "addressType").equals(family)
                        && !slice.path("endpoints").isEmpty())
                .map(JsonNode.class::cast)
                .toList();
        return primary.isEmpty() ? List.copyOf(slices) : primary;
    }

    /** The name of the Service port with this number; the name may be empty if the Service has only one port. */
    public static Optional<String> portName(JsonNode service, int number) {
        for (JsonNode port : service.at("/spec/ports")) {
            if (port.path("port").asInt() == number && isTcp(port)) {
                return Optional.of(Json.text(port, "name"));
            }
        }
        return Optional.empty();
    }

    /** Whether the Service has a port of that name. */
    public static boolean hasPort(JsonNode service, String name) {
        for (JsonNode port : service.at("/spec/ports")) {
            if (Json.text(port, "name").equals(name) && isTcp(port)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The ready endpoints without duplicates; if there are none, the terminating endpoints that still serve.
     *
     * @param slices the Service's EndpointSlices
     * @param portName the name of the Service's TCP port
     */
    public static List<Address> of(Iterable<? extends JsonNode> slices, String portName) {
        Set<Address> ready = new LinkedHashSet<>();
        Set<Address> ending = new LinkedHashSet<>();
        for (JsonNode slice : slices) {
            int target = target(slice, portName);
            if (target == 0 || Json.text(slice, "addressType").equals("FQDN")) {
                continue;
            }
            for (JsonNode endpoint : slice.path("endpoints")) {
                Address address = new Address(endpoint.path("addresses").path(0).asText(), target);
                JsonNode conditions = endpoint.path("conditions");
                if (conditions.path("ready").asBoolean(true)) {
                    ready.add(address);
                } else if (conditions.path("serving").asBoolean()
                        && conditions.path("terminating").asBoolean()) {
                    ending.add(address);
                }
            }
        }
        return new ArrayList<>(ready.isEmpty() ? ending : ready);
    }

    private static int target(JsonNode slice, String portName) {
        for (JsonNode port : slice.path("ports")) {
            if (Json.text(port, "name").equals(portName) && isTcp(port)) {
                return port.path("port").asInt();
            }
        }
        return 0;
    }

    private static boolean isTcp(JsonNode port) {
        String protocol = Json.text(port, "protocol");
        return protocol.isEmpty() || protocol.equals(TCP);
    }

    /** The Service of an EndpointSlice; the slice itself if it has none. */
    public static ResourceKey serviceOf(StoredObject slice) {
        String service = slice.header().labels().getOrDefault(SERVICE_LABEL, "");
        return service.isEmpty()
                ? slice.key()
                : new ResourceKey(Resources.SERVICES, slice.key().namespace(), service);
    }
}
