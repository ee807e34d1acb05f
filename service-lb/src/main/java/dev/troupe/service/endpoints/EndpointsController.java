package dev.troupe.service.endpoints;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.node.ShutdownNotice;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.plan.ClusterIps;
import dev.troupe.service.plan.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the Endpoints and EndpointSlices of all Services in step with their pods. A change marks the Services that it
 * concerns, and these are compared again; no state is kept that could not be observed again.
 */
public final class EndpointsController implements Reconciler<ResourceKey> {
    private static final Logger LOG = LoggerFactory.getLogger(EndpointsController.class);
    private static final ResourceKey API = new ResourceKey(Resources.SERVICES, "default", "kubernetes");
    private static final Set<String> OURS = Set.of(EndpointsPlan.MANAGER, EndpointsPlan.MIRRORER);
    private static final String SKIP_LABEL = "endpointslice.kubernetes.io/skip-mirror";
    private static final List<FeedFilter> WATCHED = Stream.of(
                    Resources.SERVICES, Resources.PODS, Resources.NODES, Resources.ENDPOINTS, Resources.ENDPOINT_SLICES)
            .map(FeedFilter::of)
            .toList();

    private final Controller.Context parts;
    private final ObjectWriter endpoints;
    private final ObjectWriter slices;
    private final int apiPort;
    private final Map<ResourceKey, Map<String, String>> selectors = new HashMap<>();
    private boolean apiUnreachable;

    /**
     * Runs once in a cluster.
     *
     * @param apiPort where control nodes serve the API
     */
    public static Behavior<ReconcileLoop.Message> create(int apiPort, Controller.Context parts) {
        return Behaviors.setup(actor -> ReconcileLoop.create(parts, new EndpointsController(apiPort, parts)));
    }

    private EndpointsController(int apiPort, Controller.Context parts) {
        this.parts = parts;
        this.endpoints = new ObjectWriter(parts, "endpoint-controller");
        this.slices = new ObjectWriter(parts, "endpointslice-controller");
        this.apiPort = apiPort;
    }

    @Override
    public List<FeedFilter> watched() {
        return WATCHED;
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        StoredObject object = change.object();
        switch (object.key().resource()) {
            case Resources.SERVICES -> serviceChanged(change, queue);
            case Resources.PODS -> {
                queueMatching(object, queue);
                if (change.previous() != null) {
                    queueMatching(change.previous(), queue);
                }
            }
            case Resources.NODES -> {
                if (object.header().labels().containsKey(NodeKeys.CONTROL_LABEL)) {
                    queue.accept(API);
                }
                StoredObject before = change.previous();
                if (before != null && !Place.of(before).equals(Place.of(object))) {
                    selectors.keySet().forEach(queue);
                }
            }
            case Resources.ENDPOINTS ->
                queue.accept(new ResourceKey(
                        Resources.SERVICES,
                        object.key().namespace(),
                        object.key().name()));
            default ->
                queueIfKnown(
                        object.key().namespace(),
                        object.header().labels().getOrDefault(EndpointsPlan.SERVICE_LABEL, ""),
                        queue);
        }
    }

    private void serviceChanged(Change change, Consumer<ResourceKey> queue) {
        ResourceKey key = change.object().key();
        if (change.type() == Change.Type.DELETED) {
            queue.accept(key);
            return;
        }
        Map<String, String> selector = new HashMap<>();
        JsonNode spec = change.object().tree().path("spec");
        if (!Json.text(spec, "type").equals("ExternalName")) {
            spec.path("selector")
                    .properties()
                    .forEach(label ->
                            selector.put(label.getKey(), label.getValue().asText()));
        }
        boolean managed = !selector.isEmpty() || key.equals(API);
        if (managed) {
            selectors.put(key, selector);
            queue.accept(key);
        } else {
            selectors.remove(key);
            if (parts.feed().find(endpointsKey(key)).isPresent()) {
                queue.accept(key);
            }
        }
    }

    private void queueMatching(StoredObject pod, Consumer<ResourceKey> queue) {
        selectors.forEach((service, selector) -> {
            if (!service.equals(API) && service.namespace().equals(pod.key().namespace()) && matches(selector, pod)) {
                queue.accept(service);
            }
        });
    }

    private static boolean matches(Map<String, String> selector, StoredObject pod) {
        return pod.header().labels().entrySet().containsAll(selector.entrySet());
    }

    /** @param name empty for a slice without a Service */
    private void queueIfKnown(String namespace, String name, Consumer<ResourceKey> queue) {
        if (name.isEmpty()) {
            return;
        }
        ResourceKey service = new ResourceKey(Resources.SERVICES, namespace, name);
        if (selectors.containsKey(service)) {
            queue.accept(service);
        }
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject service = parts.feed().find(key).orElse(null);
        if (service == null) {
            return clear(key);
        }
        Map<String, String> selector = selectors.get(key);
        if (selector == null) {
            return mirror(key, service);
        }
        EndpointsPlan plan;
        if (key.equals(API)) {
            plan = apiPlan(service.tree());
        } else {
            FeedFilter pods =
                    FeedFilter.of(Resources.PODS).inNamespace(key.namespace()).matching(pod -> matches(selector, pod));
            plan = EndpointsPlan.of(
                    service.tree(),
                    parts.feed().list(pods).objects().stream()
                            .map(StoredObject::asPod)
                            .toList());
            TopologyHints.add(service.tree(), plan.slices(), this::zoneOf);
        }
        return write(endpointsKey(key), plan.endpoints())
                .thenCombine(writeSlices(key, plan.slices()), ReconcileResult::and);
    }

    private EndpointsPlan apiPlan(JsonNode service) {
        List<String> addresses = controlNodes();
        EndpointsPlan plan = EndpointsPlan.ofAddresses(service, addresses, apiPort);
        boolean unreachable = !addresses.isEmpty() && !plan.endpoints().has("subsets");
        if (unreachable && !apiUnreachable) {
            LOG.warn(
                    "pods cannot reach the API through the Service kubernetes: its family is {}, and the control nodes"
                            + " have only the addresses {}",
                    ClusterIps.families(service).getFirst().apiName(),
                    addresses);
        }
        apiUnreachable = unreachable;
        return plan;
    }

    private String zoneOf(String node) {
        return parts.feed()
                .find(ResourceKey.clusterScoped(Resources.NODES, node))
                .map(found -> Place.of(found).zone())
                .orElse("");
    }

    /** The Service was deleted. Slices that mirror a user's Endpoints belong to these, and stay with them. */
    private CompletionStage<ReconcileResult> clear(ResourceKey key) {
        if (selectors.remove(key) == null) {
            return writeSlices(key, List.of());
        }
        return parts.feed().find(endpointsKey(key)).map(this::delete).orElseGet(ReconcileResult::nothing);
    }

    /** Mirrors Endpoints that a user has created in slices, unless their labels forbid it. */
    private CompletionStage<ReconcileResult> mirror(ResourceKey key, StoredObject service) {
        List<ObjectNode> slices = parts.feed()
                .find(endpointsKey(key))
                .filter(endpoints -> !"true".equals(endpoints.header().labels().get(SKIP_LABEL)))
                .map(endpoints ->
                        EndpointsPlan.mirror(service.tree(), endpoints.tree()).slices())
                .orElse(List.of());
        return writeSlices(key, slices);
    }

    /** Writes these and deletes all others; a Service may just have got a selector, or lost it. */
    private CompletionStage<ReconcileResult> writeSlices(ResourceKey key, List<ObjectNode> slices) {
        List<CompletionStage<ReconcileResult>> writes = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (ObjectNode slice : slices) {
            String name = ObjectMetaView.of(slice).name();
            names.add(name);
            writes.add(write(new ResourceKey(Resources.ENDPOINT_SLICES, key.namespace(), name), slice));
        }
        FeedFilter ours = FeedFilter.of(Resources.ENDPOINT_SLICES)
                .inNamespace(key.namespace())
                .matching(slice -> key.name().equals(slice.header().labels().get(EndpointsPlan.SERVICE_LABEL))
                        && OURS.contains(slice.header().labels().getOrDefault(EndpointsPlan.MANAGER_LABEL, "")));
        for (StoredObject slice : parts.feed().list(ours).objects()) {
            if (!names.contains(slice.key().name())) {
                writes.add(delete(slice));
            }
        }
        return ReconcileResult.all(writes);
    }

    private static ResourceKey endpointsKey(ResourceKey service) {
        return new ResourceKey(Resources.ENDPOINTS, service.namespace(), service.name());
    }

    /** The last control node serves the API to its pods also while they end because its machine shuts down. */
    private List<String> controlNodes() {
        List<String> ready = controlNodes(NodeView::isWorking);
        return ready.isEmpty() ? controlNodes(ShutdownNotice::isOn) : ready;
    }

    private List<String> controlNodes(Predicate<NodeView> serving) {
        Set<String> addresses = new TreeSet<>();
        for (StoredObject node : parts.feed()
                .list(FeedFilter.of(Resources.NODES)
                        .matching(n -> n.header().labels().containsKey(NodeKeys.CONTROL_LABEL)))
                .objects()) {
            if (serving.test(node.asNode())) {
                addresses.addAll(node.asNode().status().internalIPs());
            }
        }
        return List.copyOf(addresses);
    }

    private CompletionStage<ReconcileResult> write(ResourceKey key, ObjectNode wanted) {
        StoredObject existing = parts.feed().find(key).orElse(null);
        if (existing != null && says(existing.tree(), wanted)) {
            return ReconcileResult.nothing();
        }
        ObjectWriter writer = writer(key);
        return ReconcileResult.of(existing == null ? writer.create(key, wanted) : writer.update(key, wanted));
    }

    private CompletionStage<ReconcileResult> delete(StoredObject object) {
        return ReconcileResult.of(
                writer(object.key()).delete(object.key(), object.header().uid()));
    }

    /** Kubernetes has a controller for each of the two kinds. */
    private ObjectWriter writer(ResourceKey key) {
        return key.resource().equals(Resources.ENDPOINTS) ? endpoints : slices;
    }

    /** Whether an object is as desired, except for metadata written by others. */
    private static boolean says(JsonNode existing, JsonNode wanted) {
        for (String field : List.of("addressType", "endpoints", "ports", "subsets")) {
            if (!existing.path(field).equals(wanted.path(field))) {
                return false;
            }
        }
        return ObjectMetaView.of(existing)
                .labels()
                .equals(ObjectMetaView.of(wanted).labels());
    }
}
