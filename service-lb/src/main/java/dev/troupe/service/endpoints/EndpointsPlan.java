package dev.troupe.service.endpoints;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.Json;
import dev.troupe.api.view.ContainerPortView;
import dev.troupe.api.view.ContainerView;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.api.view.PodView;
import dev.troupe.service.plan.ClusterIps;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * The objects that list the pods behind a Service.
 *
 * @param endpoints the Endpoints object, with the addresses of the primary family
 * @param slices EndpointSlices, each of one family and at most 100 endpoints
 */
record EndpointsPlan(ObjectNode endpoints, List<ObjectNode> slices) {
    static final String SERVICE_LABEL = "kubernetes.io/service-name";
    static final String MANAGER_LABEL = "endpointslice.kubernetes.io/managed-by";
    static final String MANAGER = "endpointslice-controller.k8s.io";

    /** The manager of slices that mirror a user's Endpoints. */
    static final String MIRRORER = "endpointslicemirroring-controller.k8s.io";

    static final String HEADLESS_LABEL = "service.kubernetes.io/headless";

    private static final int SLICE = 100;
    private static final String LETTERS = "bcdfghjklmnpqrstvwxz2456789";
    private static final int SUFFIX_LENGTH = 5;
    private static final int LONGEST_NAME = 57;

    /**
     * A pod, or another server, behind a Service.
     *
     * @param more its other fields: hostname, nodeName, targetRef
     */
    private record Backend(
            IpAddress address, boolean ready, boolean serving, boolean terminating, ArrayNode ports, ObjectNode more) {
        String id() {
            return address + more.at("/targetRef/uid").asText();
        }
    }

    /**
     * For a Service with a selector.
     *
     * @param pods those that its selector matches
     */
    static EndpointsPlan of(JsonNode service, List<PodView> pods) {
        boolean evenUnready = service.at("/spec/publishNotReadyAddresses").asBoolean();
        List<Backend> backends = new ArrayList<>();
        for (PodView pod : pods) {
            if (pod.status().isFinished()) {
                continue;
            }
            boolean serving = evenUnready || pod.status().isReady();
            boolean terminating = pod.metadata().isTerminating();
            boolean ready = serving && (evenUnready || !terminating);
            List<String> addresses = pod.status().podIPs();
            for (String text : addresses.isEmpty() ? List.of(pod.status().podIP()) : addresses) {
                IpAddress.read(text)
                        .ifPresent(address -> backends.add(new Backend(
                                address, ready, serving, terminating, ports(service, pod), describe(service, pod))));
            }
        }
        return of(service, ClusterIps.families(service), backends, service, MANAGER);
    }

    /**
     * For a Service whose Endpoints belong to a user: slices with the same content.
     *
     * @param endpoints that object; the slices are deleted with it
     */
    static EndpointsPlan mirror(JsonNode service, JsonNode endpoints) {
        List<Backend> backends = new ArrayList<>();
        for (JsonNode subset : endpoints.path("subsets")) {
            ArrayNode ports = Json.array();
            for (JsonNode port : subset.path("ports")) {
                ports.add(port(port, port.path("port").asInt()));
            }
            for (String list : List.of("addresses", "notReadyAddresses")) {
                boolean ready = list.equals("addresses");
                for (JsonNode address : subset.path(list)) {
                    IpAddress ip = IpAddress.read(Json.text(address, "ip")).orElse(null);
                    if (ip == null) {
                        continue;
                    }
                    ObjectNode more = Json.object();
                    for (String field : List.of("hostname", "nodeName", "targetRef")) {
                        if (address.has(field)) {
                            more.set(field, address.get(field));
                        }
                    }
                    backends.add(new Backend(ip, ready, ready, false, ports, more));
                }
            }
        }
        List<IpFamily> families = backends.isEmpty()
                ? ClusterIps.families(service).subList(0, 1)
                : backends.stream()
                        .map(backend -> IpFamily.of(backend.address()))
                        .distinct()
                        .toList();
        return of(service, families, backends, endpoints, MIRRORER);
    }

    /** For the API's own Service: the addresses of control nodes. */
    static EndpointsPlan ofAddresses(JsonNode service, List<String> addresses, int targetPort) {
        ArrayNode ports = Json.array();
        ports.addObject().put("name", "https").put("port", targetPort).put("protocol", "TCP");
        List<Backend> backends = addresses.stream()
                .map(IpAddress::read)
                .flatMap(Optional::stream)
                .map(address -> new Backend(address, true, true, false, ports, Json.object()))
                .toList();
        EndpointsPlan plan = of(service, ClusterIps.families(service), backends, service, MANAGER);
        // Clients expect this slice under its fixed name.
        Json.child(plan.slices().getFirst(), "metadata")
                .put("name", ObjectMetaView.of(service).name());
        return plan;
    }

    /** @param families each gets at least one slice; backends of another family are left out */
    private static EndpointsPlan of(
            JsonNode service, List<IpFamily> families, List<Backend> backends, JsonNode owner, String manager) {
        List<ObjectNode> slices = new ArrayList<>();
        for (IpFamily family : families) {
            int index = 0;
            for (List<Backend> group : groups(backends, family)) {
                for (int from = 0; from < group.size(); from += SLICE) {
                    int to = Math.min(from + SLICE, group.size());
                    slices.add(slice(service, owner, manager, family, index++, group.subList(from, to)));
                }
            }
            if (index == 0) {
                slices.add(slice(service, owner, manager, family, 0, List.of()));
            }
        }
        ObjectNode endpoints = object(service, "v1", "Endpoints");
        ObjectNode metadata = Json.child(endpoints, "metadata");
        metadata.put("name", ObjectMetaView.of(service).name());
        copyLabels(service, metadata);
        Json.child(metadata, "labels").put("endpoints.kubernetes.io/managed-by", "endpoint-controller");
        ArrayNode subsets = Json.array();
        groups(backends, families.getFirst()).forEach(group -> subset(service, group, subsets));
        if (!subsets.isEmpty()) {
            endpoints.set("subsets", subsets);
        }
        return new EndpointsPlan(endpoints, slices);
    }

    /** The backends of a family, grouped by their ports. */
    private static Collection<List<Backend>> groups(List<Backend> backends, IpFamily family) {
        return backends.stream()
                .filter(backend -> IpFamily.of(backend.address()) == family)
                .map(backend -> Map.entry(backend.id(), backend))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .collect(
                        Collectors.groupingBy(backend -> backend.ports().toString(), TreeMap::new, Collectors.toList()))
                .values();
    }

    private static ObjectNode object(JsonNode service, String version, String kind) {
        ObjectNode object = Json.object().put("apiVersion", version).put("kind", kind);
        object.putObject("metadata").put("namespace", ObjectMetaView.of(service).namespace());
        return object;
    }

    private static void copyLabels(JsonNode service, ObjectNode metadata) {
        ObjectNode labels = ObjectMetaView.of(service).copyLabels();
        metadata.set("labels", labels);
        if (Json.text(service.path("spec"), "clusterIP").equals("None")) {
            labels.put(HEADLESS_LABEL, "");
        }
    }

    private static ObjectNode slice(
            JsonNode service, JsonNode owner, String manager, IpFamily family, int index, List<Backend> backends) {
        ObjectNode slice = object(service, "discovery.k8s.io/v1", "EndpointSlice");
        String name = ObjectMetaView.of(service).name();
        String uid = ObjectMetaView.of(owner).uid();
        ObjectNode metadata = Json.child(slice, "metadata");
        metadata.put(
                "name",
                (name.length() > LONGEST_NAME ? name.substring(0, LONGEST_NAME) : name) + "-"
                        + suffix(uid + "/" + (family == IpFamily.V4 ? "" : family.apiName()) + index));
        copyLabels(owner, metadata);
        Json.child(metadata, "labels").put(MANAGER_LABEL, manager).put(SERVICE_LABEL, name);
        metadata.putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("blockOwnerDeletion", true)
                .put("controller", true)
                .put("kind", owner.equals(service) ? "Service" : "Endpoints")
                .put("name", name)
                .put("uid", uid);
        slice.put("addressType", family.apiName());
        ArrayNode endpoints = slice.putArray("endpoints");
        for (Backend backend : backends) {
            ObjectNode endpoint = endpoints.addObject();
            endpoint.putArray("addresses").add(backend.address().toString());
            endpoint.putObject("conditions")
                    .put("ready", backend.ready())
                    .put("serving", backend.serving())
                    .put("terminating", backend.terminating());
            endpoint.setAll(backend.more());
        }
        slice.set(
                "ports", backends.isEmpty() ? Json.array() : backends.getFirst().ports());
        return slice;
    }

    private static void subset(JsonNode service, List<Backend> group, ArrayNode subsets) {
        boolean evenUnready = service.at("/spec/publishNotReadyAddresses").asBoolean();
        ArrayNode ready = Json.array();
        ArrayNode unready = Json.array();
        for (Backend backend : group) {
            if (!backend.terminating() || evenUnready) {
                ObjectNode address = (backend.ready() ? ready : unready)
                        .addObject()
                        .put("ip", backend.address().toString());
                address.setAll(backend.more());
            }
        }
        if (ready.isEmpty() && unready.isEmpty()) {
            return;
        }
        ObjectNode subset = subsets.addObject();
        if (!ready.isEmpty()) {
            subset.set("addresses", ready);
        }
        if (!unready.isEmpty()) {
            subset.set("notReadyAddresses", unready);
        }
        if (!group.getFirst().ports().isEmpty()) {
            subset.set("ports", group.getFirst().ports());
        }
    }

    private static ObjectNode describe(JsonNode service, PodView pod) {
        ObjectNode more = Json.object();
        String hostname = pod.spec().hostname();
        String domain = pod.spec().subdomain();
        if (!hostname.isEmpty() && domain.equals(ObjectMetaView.of(service).name())) {
            more.put("hostname", hostname);
        }
        more.put("nodeName", pod.spec().nodeName());
        more.putObject("targetRef")
                .put("kind", "Pod")
                .put("name", pod.metadata().name())
                .put("namespace", pod.metadata().namespace())
                .put("uid", pod.metadata().uid());
        return more;
    }

    /** The ports of this pod; pods with other numbers for the same names are a separate group. */
    private static ArrayNode ports(JsonNode service, PodView pod) {
        ArrayNode ports = Json.array();
        for (JsonNode port : service.at("/spec/ports")) {
            JsonNode target = port.path("targetPort");
            int number = target.isTextual() ? named(pod, target.asText(), Json.text(port, "protocol")) : target.asInt();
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

    private static int named(PodView pod, String name, String protocol) {
        for (ContainerView container : pod.spec().allContainers()) {
            for (ContainerPortView port : container.ports()) {
                if (port.name().equals(name) && port.protocol().equals(protocol)) {
                    return port.containerPort();
                }
            }
        }
        return 0;
    }

    /** Derived from the Service's uid, so that another controller finds the same names. */
    private static String suffix(String text) {
        CRC32 hash = new CRC32();
        hash.update(text.getBytes(StandardCharsets.UTF_8));
        long value = hash.getValue();
        StringBuilder suffix = new StringBuilder();
        for (int i = 0; i < SUFFIX_LENGTH; i++) {
            suffix.append(LETTERS.charAt((int) (value % LETTERS.length())));
            value /= LETTERS.length();
        }
        return suffix.toString();
    }
}
