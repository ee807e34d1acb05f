package dev.troupe.service.endpoints;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpFamily;
import dev.troupe.api.Json;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.service.PreferredApi;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32;

/** Writes the backends of one Service as EndpointSlices and as Endpoints. */
final class EndpointObjects {
    static final String SERVICE_LABEL = "kubernetes.io/service-name";
    static final String MANAGER_LABEL = "endpointslice.kubernetes.io/managed-by";
    static final String MANAGER = "endpointslice-controller.k8s.io";

    /** The manager of slices that mirror a user's Endpoints. */
    static final String MIRRORER = "endpointslicemirroring-controller.k8s.io";

    private static final String HEADLESS_LABEL = "service.kubernetes.io/headless";
    private static final String OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity";
    private static final String LETTERS = "bcdfghjklmnpqrstvwxz2456789";
    private static final int SUFFIX_LENGTH = 5;
    private static final int LONGEST_NAME = 57;

    private final JsonNode service;
    private final JsonNode owner;
    private final boolean mirrors;
    private final String name;
    private final String namespace;
    private final String distribution;

    /** @param owner of the slices: the Service, or the Endpoints that they mirror */
    EndpointObjects(JsonNode service, JsonNode owner) {
        this.service = service;
        this.owner = owner;
        this.mirrors = !owner.equals(service);
        this.name = ObjectMetaView.of(service).name();
        this.namespace = ObjectMetaView.of(service).namespace();
        this.distribution = Json.text(service.path("spec"), "trafficDistribution");
    }

    String ownerUid() {
        return ObjectMetaView.of(owner).uid();
    }

    boolean publishesUnready() {
        return service.at("/spec/publishNotReadyAddresses").asBoolean();
    }

    /** Derived from the owner's uid, so that another controller finds the same names. */
    String sliceName(IpFamily family, int index) {
        CRC32 hash = new CRC32();
        hash.update((ownerUid() + "/" + (family == IpFamily.V4 ? "" : family.apiName()) + index)
                .getBytes(StandardCharsets.UTF_8));
        long value = hash.getValue();
        StringBuilder slice = new StringBuilder(name.substring(0, Math.min(name.length(), LONGEST_NAME))).append('-');
        for (int i = 0; i < SUFFIX_LENGTH; i++) {
            slice.append(LETTERS.charAt((int) (value % LETTERS.length())));
            value /= LETTERS.length();
        }
        return slice.toString();
    }

    ObjectNode slice(String sliceName, IpFamily family, Backends.Group content) {
        ObjectNode slice = object("discovery.k8s.io/v1", "EndpointSlice", sliceName, owner);
        ObjectNode metadata = Json.child(slice, "metadata");
        Json.child(metadata, "labels")
                .put(MANAGER_LABEL, mirrors ? MIRRORER : MANAGER)
                .put(SERVICE_LABEL, name);
        metadata.putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("blockOwnerDeletion", true)
                .put("controller", true)
                .put("kind", mirrors ? "Endpoints" : "Service")
                .put("name", name)
                .put("uid", ownerUid());
        slice.put("addressType", family.apiName());
        ArrayNode endpoints = slice.putArray("endpoints");
        for (BackendAddress backend : content.members()) {
            ObjectNode endpoint = endpoints.addObject();
            endpoint.putArray("addresses").add(backend.id().address().toString());
            endpoint.putObject("conditions")
                    .put("ready", backend.ready())
                    .put("serving", backend.serving())
                    .put("terminating", backend.terminating());
            describe(backend, endpoint);
            addTopology(backend, endpoint);
        }
        slice.set("ports", content.ports().deepCopy());
        return slice;
    }

    /** The zone, and the hints for the Service's {@code trafficDistribution}. */
    private void addTopology(BackendAddress backend, ObjectNode endpoint) {
        PodEndpoint pod = backend.pod();
        if (pod == null || pod.nodeName().isEmpty()) {
            return;
        }
        boolean hinted = !distribution.isEmpty() && backend.ready();
        if (!backend.zone().isEmpty()) {
            endpoint.put("zone", backend.zone());
            if (hinted) {
                hint(endpoint, "forZones", backend.zone());
            }
        }
        if (hinted && distribution.equals("PreferSameNode")) {
            hint(endpoint, "forNodes", pod.nodeName());
        }
    }

    private static void hint(ObjectNode endpoint, String kind, String target) {
        Json.child(endpoint, "hints").putArray(kind).addObject().put("name", target);
    }

    /**
     * @param groups none is empty
     * @param truncated whether the Service has further addresses
     */
    ObjectNode endpoints(List<Backends.Group> groups, boolean truncated) {
        ObjectNode endpoints = object("v1", "Endpoints", name, service);
        ObjectNode metadata = Json.child(endpoints, "metadata");
        Json.child(metadata, "labels").put("endpoints.kubernetes.io/managed-by", "endpoint-controller");
        if (truncated) {
            metadata.putObject("annotations").put(OVER_CAPACITY, "truncated");
        }
        for (Backends.Group group : groups) {
            ObjectNode subset = endpoints.withArray("subsets").addObject();
            for (BackendAddress backend : group.members()) {
                ObjectNode address = subset.withArray(backend.ready() ? "addresses" : "notReadyAddresses")
                        .addObject()
                        .put("ip", backend.id().address().toString());
                describe(backend, address);
            }
            if (!group.ports().isEmpty()) {
                subset.set("ports", group.ports().deepCopy());
            }
        }
        return endpoints;
    }

    private ObjectNode object(String version, String kind, String objectName, JsonNode labelled) {
        ObjectNode object = Json.object().put("apiVersion", version).put("kind", kind);
        ObjectNode labels = ObjectMetaView.of(labelled).copyLabels();
        if (Json.text(labelled.path("spec"), "clusterIP").equals("None")) {
            labels.put(HEADLESS_LABEL, "");
        }
        object.putObject("metadata")
                .put("namespace", namespace)
                .put("name", objectName)
                .set("labels", labels);
        return object;
    }

    private void describe(BackendAddress backend, ObjectNode target) {
        PodEndpoint pod = backend.pod();
        JsonNode original = backend.original();
        if (pod != null) {
            if (!pod.hostname().isEmpty() && pod.subdomain().equals(name)) {
                target.put("hostname", pod.hostname());
            }
            target.put("nodeName", pod.nodeName());
            target.putObject("targetRef")
                    .put("kind", "Pod")
                    .put("name", pod.name())
                    .put("namespace", namespace)
                    .put("uid", pod.uid());
        } else if (original != null) {
            for (String field : List.of("hostname", "nodeName", "targetRef")) {
                if (original.has(field)) {
                    target.set(field, original.get(field).deepCopy());
                }
            }
        }
    }

    /** Whether an object is as desired, except for metadata written by others. */
    static boolean says(JsonNode existing, JsonNode wanted) {
        for (String field : List.of("addressType", "endpoints", "ports", "subsets")) {
            if (!existing.path(field).equals(wanted.path(field))) {
                return false;
            }
        }
        ObjectMetaView is = ObjectMetaView.of(existing);
        ObjectMetaView should = ObjectMetaView.of(wanted);
        return is.labels().equals(should.labels())
                && is.annotation(OVER_CAPACITY).equals(should.annotation(OVER_CAPACITY))
                && is.annotation(PreferredApi.ACTIVE_NODE).equals(should.annotation(PreferredApi.ACTIVE_NODE));
    }
}
