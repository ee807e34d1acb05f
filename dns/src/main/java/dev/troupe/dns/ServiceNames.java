package dev.troupe.dns;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.api.WorkLimit;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.dns.Target.Kind;
import dev.troupe.dns.Target.Port;
import dev.troupe.service.plan.ClusterIps;
import dev.troupe.service.plan.ServiceSpecs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Name;

/**
 * What the names of one Service lead to. Records are made for each query, so an endpoint takes the same memory however
 * many ports and names it has.
 *
 * @param owner the Service's name, as {@code web.default.svc.cluster.local.}
 * @param alias the name that an ExternalName Service stands for
 * @param clusterIps empty for a headless Service
 * @param endpoints the ready ones, by their labels
 */
record ServiceNames(String owner, @Nullable Name alias, List<Target> clusterIps, Map<String, List<Target>> endpoints) {
    /** For a deleted Service. */
    static final ServiceNames NONE = new ServiceNames(".", null, List.of(), Map.of());

    private static final int HIGHEST_PORT = 65_535;

    /**
     * @param domain as {@code cluster.local.}
     * @param service the Service object
     * @param slices its EndpointSlices
     */
    static ServiceNames of(String domain, JsonNode service, Collection<? extends JsonNode> slices) {
        ObjectMetaView metadata = ObjectMetaView.of(service);
        String owner = metadata.name() + "." + metadata.namespace() + ".svc." + domain;
        JsonNode spec = service.path("spec");
        if (Json.text(spec, "type").equals("ExternalName")) {
            String external = Json.text(spec, "externalName");
            Name alias = IpAddress.read(external).isPresent() ? null : Target.parse(external);
            return new ServiceNames(owner, alias, List.of(), Map.of());
        }
        if (Json.text(spec, "clusterIP").isEmpty()) {
            return NONE;
        }
        boolean headless = Json.text(spec, "clusterIP").equals(ServiceSpecs.HEADLESS);
        List<Target> clusterIps = new ArrayList<>();
        if (!headless) {
            ClusterIps.of(service).forEach(ip -> clusterIps.add(new Target(Kind.OWN, "", owner, ip, ports(spec))));
        }
        Map<String, List<Target>> endpoints = new HashMap<>();
        slices.forEach(slice -> addEndpoints(owner, slice, headless, endpoints));
        return new ServiceNames(owner, null, clusterIps, endpoints);
    }

    private static void addEndpoints(String owner, JsonNode slice, boolean headless, Map<String, List<Target>> all) {
        List<Port> ports = ports(slice);
        Kind unnamed = headless ? Kind.OF_HEADLESS_SERVICE : Kind.OTHER;
        for (JsonNode endpoint : slice.path("endpoints")) {
            // With publishNotReadyAddresses, the controller of the slices calls all pods ready.
            if (!endpoint.path("conditions").path("ready").asBoolean(true)) {
                continue;
            }
            String hostname = Json.text(endpoint, "hostname");
            for (JsonNode text : endpoint.path("addresses")) {
                IpAddress.read(text.asText()).ifPresent(address -> {
                    WorkLimit.keep(Math.max(1, ports.size())); // each port has a record for each address
                    Target target = hostname.isEmpty()
                            ? new Target(unnamed, label(address), owner, address, ports)
                            : new Target(Kind.WITH_HOSTNAME, hostname, owner, address, ports);
                    all.computeIfAbsent(target.label(), _ -> new ArrayList<>(1)).add(target);
                });
            }
        }
    }

    private static List<Port> ports(JsonNode parent) {
        return parent.path("ports")
                .valueStream()
                .map(port -> new Port(
                        Json.text(port, "name"),
                        Json.text(port, "protocol").toLowerCase(Locale.ROOT),
                        port.path("port").asInt()))
                .filter(port -> port.number() > 0 && port.number() <= HIGHEST_PORT)
                .toList();
    }

    /** {@code 10-17-1-2} or {@code fd17--1-2}; a host's name must not end with a hyphen. */
    private static String label(IpAddress address) {
        String label = address.toString().replace(address.isV4() ? '.' : ':', '-');
        return label.endsWith("-") ? label + "0" : label;
    }

    /**
     * What a name leads to; empty if it does not exist.
     *
     * @param labels those in front of the Service's name: none, an endpoint's, or a port's name and protocol
     */
    List<Target> below(List<String> labels) {
        return switch (labels.size()) {
            case 0 -> clusterIps.isEmpty() ? targets().toList() : clusterIps;
            case 1 -> endpoints.getOrDefault(labels.getFirst(), List.of());
            case 2 -> withPorts(withoutUnderscore(labels.getFirst()), withoutUnderscore(labels.getLast()));
            default -> List.of();
        };
    }

    private List<Target> withPorts(String name, String protocol) {
        return below(List.of()).stream()
                .map(target -> target.withPorts(name, protocol))
                .filter(target -> !target.ports().isEmpty())
                .toList();
    }

    private static String withoutUnderscore(String label) {
        return label.startsWith("_") ? label.substring(1) : label;
    }

    Stream<Target> targets() {
        return Stream.concat(clusterIps.stream(), endpoints.values().stream().flatMap(List::stream));
    }

    /** The names of the Service, its endpoints and its named ports, each in its usual spelling. */
    Stream<String> names() {
        Stream<String> ports = below(List.of()).stream()
                .flatMap(target -> target.ports().stream())
                .filter(port -> !port.name().isEmpty())
                .map(port -> "_" + port.name() + "._" + port.protocol())
                .distinct();
        return Stream.concat(
                Stream.of(owner),
                Stream.concat(endpoints.keySet().stream(), ports).map(front -> front + "." + owner));
    }
}
