package dev.troupe.protocol.network;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The names of Gateway API, and the objects to which a Gateway may refer. Its kinds are custom resources that users install.
 *
 * @see <a href="https://gateway-api.sigs.k8s.io/reference/spec/">Gateway API</a>
 */
public final class Gateways {
    public static final String GROUP = "gateway.networking.k8s.io";
    public static final String CLASSES = "gatewayclasses." + GROUP;
    public static final String GATEWAYS = "gateways." + GROUP;
    public static final String HTTP_ROUTES = "httproutes." + GROUP;
    public static final String GRPC_ROUTES = "grpcroutes." + GROUP;
    public static final String GRANTS = "referencegrants." + GROUP;
    public static final String TLS_POLICIES = "backendtlspolicies." + GROUP;

    /** All that Troupe reads. */
    public static final List<String> RESOURCES =
            List.of(CLASSES, GRANTS, TLS_POLICIES, GATEWAYS, HTTP_ROUTES, GRPC_ROUTES);

    /** These and the resources of Ingresses: all that decides where the proxy sends a request. */
    public static final List<String> ROUTING = Stream.concat(
                    Stream.of(Resources.INGRESS_CLASSES, Resources.INGRESSES), RESOURCES.stream())
            .toList();

    /** The controller name in Troupe's classes. */
    public static final String CONTROLLER = "troupe.dev/gateway";

    /** The ConfigMap that gives each port of each Gateway a port of the nodes. */
    public static final ResourceKey PORTS =
            new ResourceKey(Resources.CONFIG_MAPS, "kube-system", "troupe-gateway-ports");

    /** The annotation of a Node with a claim for each port on which it serves a Gateway, separated by commas. */
    public static final String OPEN_PORTS = "troupe.dev/gateway-ports";

    /** The nodes' ports for Gateways begin here, below the usual node ports and the kernel's ephemeral ports. */
    public static final int FIRST_PROXY_PORT = 28_000;

    public static final int PROXY_PORT_COUNT = 2000;

    private Gateways() {}

    /** Returns whether this TCP port of the nodes is reserved for Gateways. */
    public static boolean isProxyPort(int port) {
        return port >= FIRST_PROXY_PORT && port < FIRST_PROXY_PORT + PROXY_PORT_COUNT;
    }

    /** Finds the ReferenceGrants of a namespace. */
    @FunctionalInterface
    public interface Grants {
        List<StoredObject> in(String namespace);
    }

    /** Returns whether Troupe serves the Gateways of this class. */
    public static boolean isOurs(StoredObject gatewayClass) {
        return Json.text(gatewayClass.view().path("spec"), "controllerName").equals(CONTROLLER);
    }

    /** Returns the name of a Gateway's class. */
    public static String className(StoredObject gateway) {
        return Json.text(gateway.view().path("spec"), "gatewayClassName");
    }

    /**
     * Returns the object that a reference names, or empty if it is of another kind.
     *
     * @param kind the expected kind of the core group, which is also the default
     * @param namespace the namespace of the object that contains the reference
     */
    public static Optional<ResourceKey> target(JsonNode reference, String kind, String resource, String namespace) {
        String name = Json.text(reference, "name");
        boolean fits = Json.text(reference, "group").isEmpty()
                && reference.path("kind").asText(kind).equals(kind);
        return fits && !name.isEmpty()
                ? Optional.of(
                        new ResourceKey(resource, reference.path("namespace").asText(namespace), name))
                : Optional.empty();
    }

    /** Returns whether an object may refer to one of the core group: in its own namespace, or with a ReferenceGrant. */
    public static boolean mayRefer(StoredObject from, String toKind, ResourceKey to, Grants grants) {
        String namespace = from.key().namespace();
        Predicate<JsonNode> isSource = source -> Json.text(source, "group").equals(GROUP)
                && Json.text(source, "kind").equals(from.kind())
                && Json.text(source, "namespace").equals(namespace);
        Predicate<JsonNode> isTarget = target -> Json.text(target, "group").isEmpty()
                && Json.text(target, "kind").equals(toKind)
                && target.path("name").asText(to.name()).equals(to.name());
        return namespace.equals(to.namespace())
                || grants.in(to.namespace()).stream()
                        .map(grant -> grant.view().path("spec"))
                        .anyMatch(spec -> spec.path("from").valueStream().anyMatch(isSource)
                                && spec.path("to").valueStream().anyMatch(isTarget));
    }

    /** Returns the references of a BackendTLSPolicy to a Service. One with a {@code sectionName} means only the port of that name. */
    public static List<JsonNode> targetsOf(StoredObject tlsPolicy, ResourceKey service) {
        if (!tlsPolicy.key().namespace().equals(service.namespace())) {
            return List.of();
        }
        return tlsPolicy
                .view()
                .at("/spec/targetRefs")
                .valueStream()
                .filter(reference -> target(reference, "Service", Resources.SERVICES, service.namespace())
                        .equals(Optional.of(service)))
                .toList();
    }

    /** Returns the objects that every node needs to serve a Gateway: its ports, and the Secrets of its HTTPS listeners. */
    public static Set<ResourceKey> needs(StoredObject gateway, ChangeFeed feed) {
        String name = className(gateway);
        if (name.isEmpty()
                || feed.find(ResourceKey.clusterScoped(CLASSES, name))
                        .filter(Gateways::isOurs)
                        .isEmpty()) {
            return Set.of();
        }
        Grants grants = namespace ->
                feed.list(FeedFilter.of(GRANTS).inNamespace(namespace)).objects();
        Set<ResourceKey> needs = new HashSet<>(Set.of(PORTS));
        for (JsonNode listener : gateway.view().at("/spec/listeners")) {
            if (Json.text(listener, "protocol").equals("HTTPS")) {
                needs.add(IngressCertificates.privateSecret(gateway.key()));
                for (JsonNode reference : listener.at("/tls/certificateRefs")) {
                    target(reference, "Secret", Resources.SECRETS, gateway.key().namespace())
                            .filter(secret -> mayRefer(gateway, "Secret", secret, grants))
                            .ifPresent(needs::add);
                }
            }
        }
        return needs;
    }
}
