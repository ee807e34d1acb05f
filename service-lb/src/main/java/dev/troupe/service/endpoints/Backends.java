package dev.troupe.service.endpoints;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.Json;
import dev.troupe.api.WorkLimit;
import dev.troupe.service.plan.ClusterIps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The backends of a Service, in groups with the same ports. */
final class Backends {
    /** The ports are written as a text to find their group. */
    private static final int STEPS_PER_PORT = 20;

    private final List<IpFamily> families;
    private final Map<String, Group> groups = new TreeMap<>();

    /** Backends that may share a slice, if they are of one family. */
    record Group(ArrayNode ports, List<BackendAddress> members) {}

    private Backends(List<IpFamily> families) {
        this.families = new ArrayList<>(families);
    }

    /**
     * For a Service with a selector.
     *
     * @param pods those that its selector matches
     * @param zoneOfNode empty for a node without a zone
     */
    static Backends ofPods(JsonNode service, List<PodEndpoint> pods, UnaryOperator<String> zoneOfNode) {
        Backends backends = new Backends(ClusterIps.families(service));
        boolean evenUnready = service.at("/spec/publishNotReadyAddresses").asBoolean();
        Map<List<PodEndpoint.NamedPort>, List<BackendAddress>> byPorts = new HashMap<>();
        Map<String, String> zones = new HashMap<>();
        for (PodEndpoint pod : pods) {
            boolean serving = evenUnready || pod.ready();
            boolean ready = serving && (evenUnready || !pod.terminating());
            for (IpAddress address : pod.addresses()) {
                String zone = pod.nodeName().isEmpty() ? "" : zones.computeIfAbsent(pod.nodeName(), zoneOfNode);
                byPorts.computeIfAbsent(pod.ports(), named -> backends.group(ports(service, named)))
                        .add(new BackendAddress(
                                new BackendAddress.Id(address, pod.uid()), ready, serving, zone, pod, null));
            }
        }
        return backends;
    }

    /** For a Service whose Endpoints belong to a user. */
    static Backends ofEndpoints(JsonNode service, JsonNode endpoints) {
        Backends backends = new Backends(List.of());
        for (JsonNode subset : endpoints.path("subsets")) {
            ArrayNode ports = Json.array();
            for (JsonNode port : subset.path("ports")) {
                ports.add(port(port, port.path("port").asInt()));
            }
            for (String list : List.of("addresses", "notReadyAddresses")) {
                for (JsonNode address : subset.path(list)) {
                    IpAddress.read(Json.text(address, "ip"))
                            .ifPresent(ip -> backends.mirror(ports, ip, address, list.equals("addresses")));
                }
            }
        }
        if (backends.families.isEmpty()) {
            backends.families.add(ClusterIps.families(service).getFirst());
        }
        return backends;
    }

    private void mirror(ArrayNode ports, IpAddress ip, JsonNode address, boolean ready) {
        BackendAddress.Id id =
                new BackendAddress.Id(ip, address.at("/targetRef/uid").asText());
        group(ports).add(new BackendAddress(id, ready, ready, "", null, address));
        if (!families.contains(IpFamily.of(ip))) {
            families.add(IpFamily.of(ip));
        }
    }

    /** For the API's own Service: the addresses of control nodes. */
    static Backends ofAddresses(JsonNode service, List<String> addresses, int targetPort) {
        Backends backends = new Backends(ClusterIps.families(service));
        ArrayNode ports = Json.array();
        ports.addObject().put("name", "https").put("port", targetPort).put("protocol", "TCP");
        for (String text : addresses) {
            IpAddress.read(text)
                    .ifPresent(address -> backends.group(ports)
                            .add(new BackendAddress(new BackendAddress.Id(address, ""), true, true, "", null, null)));
        }
        return backends;
    }

    private List<BackendAddress> group(ArrayNode ports) {
        WorkLimit.spend((long) STEPS_PER_PORT * ports.size());
        return groups.computeIfAbsent(ports.toString(), first -> {
                    WorkLimit.keep(ports.size());
                    return new Group(ports, new ArrayList<>());
                })
                .members();
    }

    /** The primary one is the first. Each gets at least one slice; backends of another family are left out. */
    List<IpFamily> families() {
        return families;
    }

    /** None of the groups is empty. */
    List<Group> of(IpFamily family) {
        return groups.values().stream()
                .map(group -> new Group(
                        group.ports(),
                        group.members().stream()
                                .filter(backend -> IpFamily.of(backend.id().address()) == family)
                                .toList()))
                .filter(group -> !group.members().isEmpty())
                .toList();
    }

    private static ArrayNode ports(JsonNode service, List<PodEndpoint.NamedPort> named) {
        ArrayNode ports = Json.array();
        for (JsonNode port : service.at("/spec/ports")) {
            WorkLimit.spend(named.size());
            JsonNode target = port.path("targetPort");
            int number =
                    target.isTextual() ? number(named, target.asText(), Json.text(port, "protocol")) : target.asInt();
            if (number > 0) {
                ports.add(port(port, number));
            }
        }
        return ports;
    }

    private static ObjectNode port(JsonNode like, int number) {
        ObjectNode port = Json.object()
                .put("name", Json.text(like, "name"))
                .put("port", number)
                .put("protocol", Json.text(like, "protocol"));
        if (like.has("appProtocol")) {
            port.set("appProtocol", like.get("appProtocol"));
        }
        return port;
    }

    private static int number(List<PodEndpoint.NamedPort> ports, String name, String protocol) {
        for (PodEndpoint.NamedPort port : ports) {
            if (port.name().equals(name) && port.protocol().equals(protocol)) {
                return port.number();
            }
        }
        return 0;
    }
}
