package dev.troupe.ingresscontrollers.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.customresource.CustomDefinition;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.ingresscontrollers.proxy.LocalProxy;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.proxy.engine.IngressSettings;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.TlsSecrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.awaitility.core.ThrowingRunnable;

/** A cluster in memory with the controller, a node on the loopback address, and the class {@code troupe}. */
final class GatewayCluster implements AutoCloseable {
    /** Why classes that start a proxy take turns: two proxies of one user would share a port. */
    static final String PORTS = "the Gateways of all these clusters get the same ports";

    static final ResourceKey NODE = ResourceKey.clusterScoped(Resources.NODES, "first");
    private static final JsonMapper RELAXED = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();

    final InMemoryCluster objects = new InMemoryCluster(InstantSource.system(), kinds());
    private final ActorTestKit testKit;

    GatewayCluster() {
        this(ActorTestKit.create());
    }

    GatewayCluster(ActorTestKit testKit) {
        this.testKit = testKit;
        objects.use(Resources.ENDPOINT_SLICES, new ResourceStrategy() {
            /** The API takes no slice with the loopback address of this node. No test sends a packet to the other one. */
            @Override
            public void applyAllocations(ObjectNode slice, Map<String, String> none) {
                slice.set(
                        "endpoints",
                        Json.read(slice.withArray("endpoints").toString().replace("127.0.0.1", "203.0.113.1")));
            }
        });
        put("CustomResourceDefinition", Gateways.CLASSES, """
                spec: {versions: [{name: 'v1', storage: true}]}, status: {conditions: [{type: 'Established', status: 'True'}]}""");
        put("Node", "first", """
                status: {addresses: [{type: 'InternalIP', address: '127.0.0.1'}], conditions: [{type: 'Ready', status: 'True'}]}""");
        testKit.spawn(GatewayController.create(new Controller.Context(
                objects, objects, (about, path, type, reason, message, component) -> {}, InstantSource.system())));
    }

    /** With the kinds whose status the controller writes. */
    private static Kinds kinds() {
        Kinds kinds = Kinds.ofCluster();
        kinds.setCustom(Stream.of("GatewayClass", "Gateway", "HTTPRoute", "GRPCRoute", "ReferenceGrant")
                .map(kind ->
                        CustomDefinition.of(definition(kind, key(kind, "any").resource()), 1))
                .toList());
        return kinds;
    }

    private static ObjectNode definition(String kind, String resource) {
        String scope = resource.equals(Gateways.CLASSES) ? "Cluster" : "Namespaced";
        return read("""
                metadata: {name: '%s'}, status: {acceptedNames: {kind: '%s', plural: '%s'}},
                spec: {names: {kind: '%2$s', plural: '%3$s'}, group: '%s', scope: '%s', versions: [{
                  name: 'v1', served: true, storage: true, subresources: {status: {}},
                  schema: {openAPIV3Schema: {type: 'object', 'x-kubernetes-preserve-unknown-fields': true}}}]}""".formatted(resource, kind, resource.substring(0, resource.indexOf('.')), Gateways.GROUP, scope));
    }

    void startProxy() {
        startProxy("");
    }

    /** @param further settings of {@code troupe.ingress} */
    void startProxy(String further) {
        IngressSettings settings =
                IngressSettings.from(ConfigFactory.parseString("troupe.ingress { event-loops = 1, " + further + " }")
                        .withFallback(ConfigFactory.load()));
        new LocalProxy(testKit, settings, LocalProxy.NO_NAMES).start(NODE.name(), objects, EventRecorder.NONE);
    }

    /** @param name {@code namespace/name}, or a name */
    static ResourceKey key(String kind, String name) {
        String resource = switch (kind) {
            case "CustomResourceDefinition" -> Resources.CUSTOM_RESOURCE_DEFINITIONS;
            case "EndpointSlice" -> Resources.ENDPOINT_SLICES;
            case "IPAddressPool" -> Resources.IP_ADDRESS_POOLS;
            case "GatewayClass" -> Gateways.CLASSES;
            case "BackendTLSPolicy" -> Gateways.TLS_POLICIES;
            case "Gateway", "HTTPRoute", "GRPCRoute", "ReferenceGrant" ->
                kind.toLowerCase(Locale.ROOT) + "s." + Gateways.GROUP;
            default -> kind.toLowerCase(Locale.ROOT) + 's';
        };
        int slash = name.indexOf('/');
        return new ResourceKey(resource, name.substring(0, Math.max(0, slash)), name.substring(slash + 1));
    }

    /** Creates an object, or replaces these fields; they are JSON with few quotes. */
    void put(String kind, String name, String fields) {
        ResourceKey key = key(kind, name);
        ObjectNode object = read(fields);
        if (objects.find(key).isPresent()) {
            objects.edit(key, tree -> tree.setAll(object));
            return;
        }
        object.put("apiVersion", key.resource().endsWith(Gateways.GROUP) ? Gateways.GROUP + "/v1" : "v1")
                .put("kind", kind);
        Json.child(object, "metadata").put("namespace", key.namespace());
        objects.put(key, object);
    }

    private static ObjectNode read(String fields) {
        try {
            return (ObjectNode) RELAXED.readTree('{' + fields + '}');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void gateway(String name, String listeners) {
        put("Gateway", name, "spec: {gatewayClassName: 'troupe', listeners: [" + listeners + "]}");
    }

    void certificate(String name, String host) {
        TlsSecrets.Pair pair = TlsSecrets.make(host);
        put(
                "Secret",
                name,
                "data: "
                        + TlsSecrets.secret("", "", pair.certificate(), pair.key())
                                .path("data"));
    }

    /** A part of an object; missing if the object is. */
    JsonNode at(String kind, String name, String pointer) {
        return objects.find(key(kind, name))
                .map(found -> found.view().at(pointer))
                .orElse(MissingNode.getInstance());
    }

    /** Waits for conditions, each written as {@code Type=Status/Reason}. */
    void awaitConditions(String kind, String name, String pointer, String... expected) {
        eventually(() -> assertThat(at(kind, name, "/status" + pointer + "/conditions")
                        .valueStream()
                        .filter(each -> each.path("observedGeneration").asLong()
                                == at(kind, name, "/metadata/generation").asLong())
                        .map(each -> Json.text(each, "type")
                                + '='
                                + Json.text(each, "status")
                                + '/'
                                + Json.text(each, "reason")))
                .contains(expected));
    }

    static void eventually(ThrowingRunnable assertion) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(assertion);
    }

    @Override
    public void close() {
        testKit.shutdownTestKit();
    }
}
