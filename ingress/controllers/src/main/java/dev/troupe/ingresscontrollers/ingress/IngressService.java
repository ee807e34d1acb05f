package dev.troupe.ingresscontrollers.ingress;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.ingresscontrollers.gateway.GatewayController;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.protocol.network.ProxyNode;
import dev.troupe.protocol.network.ProxySlices;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.proxy.gateway.plan.GatewayService;
import dev.troupe.service.plan.ServiceSpecs;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the Service that leads to the proxies' ports for Ingresses. Its type and its addresses are the operator's choice. */
public final class IngressService {
    static final ResourceKey KEY = ServiceSpecs.INGRESS_SERVICE;
    static final FeedFilter SLICES = FeedFilter.of(Resources.ENDPOINT_SLICES)
            .inNamespace(KEY.namespace())
            .matching(slice ->
                    ServiceSpecs.INGRESSES.equals(slice.header().labels().get(ProxySlices.MANAGER_LABEL)));

    private static final Pattern OPEN_PORT = Pattern.compile("(https?)=([1-9]\\d{0,4})");
    private static final int MAX_PORT = 65_535;
    private static final String INITIAL = """
            {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "kube-system", "name": "troupe-ingress"},
             "spec": {"type": "ClusterIP", "ipFamilyPolicy": "PreferDualStack", "ports": [
               {"name": "http", "protocol": "TCP", "port": 80}, {"name": "https", "protocol": "TCP", "port": 443}]}}
            """;

    private final ChangeFeed feed;
    private final ObjectWriter writer;
    private final Map<String, ProxyNode> nodes = new TreeMap<>();

    IngressService(ChangeFeed feed, ObjectWriter writer) {
        this.feed = feed;
        this.writer = writer;
    }

    /** Takes a change of a Node, and returns whether it matters. */
    boolean nodeChanged(Change change) {
        if (change.type() == Change.Type.DELETED) {
            return nodes.remove(change.object().key().name()) != null;
        }
        ProxyNode node = ProxyNode.of(change.object(), IngressClasses.OPEN_PORTS);
        return !node.equals(nodes.put(node.name(), node));
    }

    /** The addresses or hostnames at which clients outside reach the Service; empty if it has none. */
    List<String> addresses() {
        return feed.find(KEY)
                .filter(service -> ServiceSpecs.isOfIngresses(service.view()))
                .map(service -> GatewayService.balancers(service).isEmpty()
                        ? Json.texts(service.view().at("/spec/externalIPs"))
                        : GatewayService.addresses(service, nodes.values()))
                .orElse(List.of());
    }

    CompletionStage<ReconcileResult> reconcile() {
        StoredObject service = feed.find(KEY).orElse(null);
        if (service == null) {
            // A new cluster gets its class after its namespaces and the Services with fixed addresses.
            boolean needed = feed.list(FeedFilter.of(Resources.INGRESS_CLASSES)).objects().stream()
                    .anyMatch(each -> IngressClasses.isOurs(each.view()));
            return needed
                    ? ReconcileResult.of(writer.create(KEY, (ObjectNode) Json.read(INITIAL)))
                    : ReconcileResult.nothing();
        }
        ObjectNode tree = service.tree();
        if (ServiceSpecs.preserveClientAddresses(tree)) {
            return ReconcileResult.of(writer.update(KEY, tree)); // an older version has stored it
        }
        List<CompletionStage<ReconcileResult>> writes = new ArrayList<>();
        Set<ResourceKey> wanted = new HashSet<>();
        for (ObjectNode slice : ServiceSpecs.isOfIngresses(tree) ? slices(service) : List.<ObjectNode>of()) {
            ResourceKey key = new ResourceKey(
                    Resources.ENDPOINT_SLICES,
                    KEY.namespace(),
                    ObjectMetaView.of(slice).name());
            wanted.add(key);
            writes.add(GatewayController.writeSlice(feed, writer, key, slice, service));
        }
        feed.list(SLICES).objects().stream()
                .filter(slice -> !wanted.contains(slice.key()))
                .forEach(slice -> writes.add(ReconcileResult.of(
                        writer.delete(slice.key(), slice.header().uid()))));
        return ReconcileResult.all(writes);
    }

    /** Nodes can have different ports. */
    private List<ObjectNode> slices(StoredObject service) {
        return nodes.values().stream()
                .flatMap(node -> node.claims().stream())
                .distinct()
                .map(OPEN_PORT::matcher)
                .filter(Matcher::matches)
                .map(open -> new ProxySlices.SlicePort(
                        open.group().replace('=', '-'), open.group(1), Integer.parseInt(open.group(2)), open.group()))
                .filter(port -> port.target() <= MAX_PORT)
                .flatMap(port -> ProxySlices.of(service, ServiceSpecs.INGRESSES, port, nodes.values()).stream())
                .toList();
    }
}
