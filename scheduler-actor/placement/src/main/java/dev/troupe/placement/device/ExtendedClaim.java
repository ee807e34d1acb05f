package dev.troupe.placement.device;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.view.ContainerView;
import dev.troupe.api.view.PodSpecView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodResourceClaims;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The claim that gives a pod extended resources from DeviceClasses. Each container that keeps running has a request of its own. An
 * init container uses the devices of those that start after it; one further request covers what any init container lacks.
 *
 * @param claim does not exist yet
 * @param status the pod's {@code status.extendedResourceClaimStatus}
 */
record ExtendedClaim(DeviceClaim claim, ObjectNode status) {
    private static final int LONGEST_PREFIX = 58;
    private static final int SUFFIXES = 36 * 36 * 36 * 36;

    private record Need(String request, long count) {}

    /** @param classes the name of the class of each resource */
    static ExtendedClaim of(StoredObject pod, Map<String, String> classes, DeviceTable table) {
        ResourceKey key = key(pod, table);
        ObjectNode status = Json.object().put("resourceClaimName", key.name());
        ArrayNode mappings = status.putArray("requestMappings");
        PodSpecView spec = pod.asPod().spec();
        Map<String, ObjectNode> requests = new TreeMap<>();
        classes.forEach((resource, type) -> {
            for (Need need : needs(spec, resource, mappings)) {
                ObjectNode request = Json.object().put("name", need.request());
                request.putObject("exactly")
                        .put("deviceClassName", type)
                        .put("allocationMode", "ExactCount")
                        .put("count", need.count());
                requests.put(need.request(), request);
            }
        });
        ObjectNode claim = Json.object().put("apiVersion", "resource.k8s.io/v1").put("kind", "ResourceClaim");
        ObjectNode metadata = claim.putObject("metadata")
                .put("name", key.name())
                .put("generateName", pod.key().name() + "-extended-resources-")
                .put("namespace", key.namespace());
        metadata.putObject("annotations").put(DeviceClaim.EXTENDED, "true");
        metadata.putArray("finalizers").add(PodResourceClaims.FINALIZER);
        metadata.putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Pod")
                .put("name", pod.key().name())
                .put("uid", pod.header().uid())
                .put("controller", true);
        claim.putObject("spec").putObject("devices").putArray("requests").addAll(requests.values());
        return new ExtendedClaim(new DeviceClaim(StoredObject.of(key, claim)), status);
    }

    /** The same in each attempt, so that a repeated creation makes no second claim. */
    private static ResourceKey key(StoredObject pod, DeviceTable table) {
        String prefix = pod.key().name() + "-extended-resources-";
        prefix = prefix.substring(0, Math.min(prefix.length(), LONGEST_PREFIX));
        for (int collisions = 0; ; collisions++) {
            int number = SUFFIXES + Math.floorMod(Objects.hash(pod.header().uid(), collisions), 35 * SUFFIXES);
            ResourceKey key = new ResourceKey(
                    Resources.RESOURCE_CLAIMS, pod.key().namespace(), prefix + Integer.toString(number, 36));
            if (table.claim(key) == null && !table.isHeld(key)) {
                return key;
            }
        }
    }

    /** The requests for one resource. Adds to the mappings which container uses which. */
    private static List<Need> needs(PodSpecView spec, String resource, ArrayNode mappings) {
        List<ContainerView> containers = new ArrayList<>(spec.initContainers());
        int inits = containers.size();
        containers.addAll(spec.containers());
        TreeMap<Integer, Need> lasting = new TreeMap<>();
        Map<Integer, Need> brief = new TreeMap<>();
        for (int i = 0; i < containers.size(); i++) {
            Map<String, Quantity> asked =
                    new TreeMap<>(containers.get(i).resources().requests().toMap());
            long count = asked.getOrDefault(resource, Quantity.ZERO).value();
            if (count > 0) {
                String name = "container-" + i + "-request-"
                        + List.copyOf(asked.keySet()).indexOf(resource);
                (i < inits && !containers.get(i).isSidecar() ? brief : lasting).put(i, new Need(name, count));
            }
        }
        lasting.forEach((i, need) -> map(mappings, containers.get(i), resource, need));
        Need extra = new Need("", 0);
        List<ContainerView> lacking = new ArrayList<>();
        for (Map.Entry<Integer, Need> init : brief.entrySet()) {
            long lacks = init.getValue().count();
            for (Need later : lasting.tailMap(init.getKey()).values()) {
                if (lacks > 0) {
                    map(mappings, containers.get(init.getKey()), resource, later);
                    lacks -= later.count();
                }
            }
            if (lacks > 0) {
                lacking.add(containers.get(init.getKey()));
                extra = lacks > extra.count() ? new Need(init.getValue().request(), lacks) : extra;
            }
        }
        for (ContainerView init : lacking) {
            map(mappings, init, resource, extra);
        }
        return Stream.concat(lasting.values().stream(), Stream.of(extra))
                .filter(need -> need.count() > 0)
                .toList();
    }

    private static void map(ArrayNode mappings, ContainerView container, String resource, Need need) {
        mappings.addObject()
                .put("containerName", container.name())
                .put("resourceName", resource)
                .put("requestName", need.request());
    }
}
