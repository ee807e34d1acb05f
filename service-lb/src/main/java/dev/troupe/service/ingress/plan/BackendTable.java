package dev.troupe.service.ingress.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.httpproxy.Backend;
import dev.troupe.protocol.network.ServiceEndpoints;
import dev.troupe.service.plan.PeerMachine;
import dev.troupe.service.plan.ReachableEndpoints;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The pods behind each port of each Service. The cost of a change depends on the one Service only. */
public final class BackendTable {
    private final Map<String, Ports> services = new ConcurrentHashMap<>();

    private record Ports(Map<String, List<Backend>> byName, Map<Integer, List<Backend>> byNumber) {}

    /**
     * Adds or updates a Service.
     *
     * @param name {@code namespace/name}
     * @param slices the Service's
     * @param unreachable machines whose endpoints are left out, unless a port has no others
     */
    public void put(
            String name, JsonNode service, Collection<? extends JsonNode> slices, Set<PeerMachine> unreachable) {
        Map<String, List<Backend>> byName = new HashMap<>();
        Map<Integer, List<Backend>> byNumber = new HashMap<>();
        for (JsonNode port : service.at("/spec/ports")) {
            String protocol = Json.text(port, "protocol");
            if (!protocol.isEmpty() && !protocol.equals("TCP")) {
                continue;
            }
            String portName = Json.text(port, "name");
            Backend.Protocol spoken = spoken(Json.text(port, "appProtocol"));
            List<Backend> backends = new ArrayList<>();
            for (ServiceEndpoints.Address address :
                    ReachableEndpoints.choose(slices, unreachable, some -> ServiceEndpoints.of(some, portName))) {
                backends.add(new Backend(address.host(), address.port(), spoken));
            }
            byName.put(portName, List.copyOf(backends));
            byNumber.put(port.path("port").asInt(), List.copyOf(backends));
        }
        services.put(name, new Ports(byName, byNumber));
    }

    private static Backend.Protocol spoken(String appProtocol) {
        return switch (appProtocol.toLowerCase(Locale.ROOT)) {
            case "https" -> Backend.Protocol.HTTPS;
            case "kubernetes.io/h2c" -> Backend.Protocol.H2C;
            default -> Backend.Protocol.HTTP;
        };
    }

    public void remove(String name) {
        services.remove(name);
    }

    /** The available ones; none if the Service, its port or ready pods are missing. */
    public List<Backend> find(ServiceBackendRef target) {
        Ports ports = services.get(target.service());
        if (ports == null) {
            return List.of();
        }
        return target.portName().isEmpty()
                ? ports.byNumber().getOrDefault(target.portNumber(), List.of())
                : ports.byName().getOrDefault(target.portName(), List.of());
    }

    /**
     * Some of them, in the order in which to try them.
     *
     * @param random any number; the same gives the same
     */
    public static List<Backend> choose(List<Backend> all, int random, int most) {
        if (all.size() == 1) {
            return all;
        }
        int first = Math.floorMod(random, all.size());
        List<Backend> some = new ArrayList<>(Math.min(most, all.size()));
        for (int i = 0; i < Math.min(most, all.size()); i++) {
            some.add(all.get((first + i) % all.size()));
        }
        return some;
    }
}
