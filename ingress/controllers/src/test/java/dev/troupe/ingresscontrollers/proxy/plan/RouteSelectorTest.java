package dev.troupe.ingresscontrollers.proxy.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.ingresscontrollers.proxy.plan.RouteSelector.Selection;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.network.ServiceEndpoints;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.TlsSecrets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A namespace has 1 MiB here, and all together have 2 MiB. */
class RouteSelectorTest {
    private static final String LARGE = "x".repeat(300_000);

    private final Map<ResourceKey, StoredObject> objects = new HashMap<>();
    private final RouteSelector selector = new RouteSelector(RouteBudget.of(16 << 20));

    RouteSelectorTest() {
        put(Resources.INGRESS_CLASSES, "/troupe", "'spec': {'controller': 'troupe.dev/ingress'}");
        put(Gateways.CLASSES, "/troupe", "'spec': {'controllerName': 'troupe.dev/gateway'}");
    }

    /** Each new object is the youngest. */
    private ResourceKey put(String resource, String name, String fields) {
        ResourceKey key = ResourceKey.parse(resource + '/' + name);
        ObjectNode tree = (ObjectNode) Json.read(('{' + fields + '}').replace('\'', '"'));
        tree.put("apiVersion", "v1").put("kind", resource.equals(Gateways.GATEWAYS) ? "Gateway" : "Other");
        Json.child(tree, "metadata")
                .put("namespace", key.namespace())
                .put("name", key.name())
                .put("uid", key.path())
                .put("creationTimestamp", Instant.ofEpochSecond(objects.size()).toString());
        objects.put(key, StoredObject.of(key, tree).at(objects.size()));
        return key;
    }

    private ResourceKey ingress(String name, String annotations, String path) {
        return put(Resources.INGRESSES, name, """
                'metadata': {'annotations': {%s}}, 'spec': {'ingressClassName': 'troupe', 'rules': [{'host': '%s.example',
                 'http': {'paths': [{'path': '%s', 'pathType': 'Prefix', 'backend': {'service': {'name': 'web'}}}]}}]}""".formatted(annotations, name.replace('/', '.'), path));
    }

    private Selection select() {
        selector.read(resource -> objects.values().stream()
                .filter(each -> each.key().resource().equals(resource))
                .toList());
        return selector.select(key -> objects.values().stream()
                .filter(each -> ServiceEndpoints.serviceOf(each).equals(key))
                .toList());
    }

    @Test
    void theYoungestObjectsOfANamespaceGiveWay() {
        for (int i = 0; i < 400; i++) {
            ingress("shop/" + i, "", "/");
        }
        ResourceKey other = ingress("other/site", "", "/");
        Selection selection = select();
        assertThat(selection.objects()).containsKeys(other, new ResourceKey(Resources.INGRESSES, "shop", "100"));
        assertThat(selection.problems()).containsKey(new ResourceKey(Resources.INGRESSES, "shop", "399"));
        assertThat(selection.problems().keySet()).noneMatch(selection.objects()::containsKey);
    }

    @Test
    void manyLargeNamespacesLeaveRoomForASmallOne() {
        for (int i = 0; i < 20; i++) {
            ingress("large-" + i + "/site", "'note': '" + "x".repeat(200_000) + "'", "/");
        }
        ResourceKey small = ingress("small/site", "", "/");
        Selection selection = select();
        assertThat(selection.objects()).containsKeys(small, new ResourceKey(Resources.INGRESSES, "large-0", "site"));
        assertThat(selection.problems()).hasSize(18);
    }

    @Test
    void regularExpressionsAndEndpointsCountByWhatTheyBecome() {
        ResourceKey regex =
                ingress("a/site", "'nginx.ingress.kubernetes.io/use-regex': 'true'", "/" + "\\\\pL".repeat(200));
        ResourceKey backends = ingress("b/site", "", "/");
        put(
                Resources.ENDPOINT_SLICES,
                "b/web-1",
                "'metadata': {'labels': {'kubernetes.io/service-name': 'web'}}, 'ports': [%s], 'endpoints': [%s]"
                        .formatted(repeated("{}", 100), repeated("{}", 200)));
        assertThat(select().problems()).containsOnlyKeys(regex, backends);
    }

    @Test
    void eachCertificateOfAChainCounts() {
        TlsSecrets.Pair pair = TlsSecrets.make("a.example");
        assertThat(RouteWeights.ofCertificates(
                        TlsSecrets.secret("a", "tls", pair.certificate().repeat(3), pair.key())))
                .isEqualTo(3 * (2048 + 192));
    }

    private static JsonNode copy(Selection selection, ResourceKey key) {
        return Objects.requireNonNull(selection.objects().get(key)).view();
    }

    private static String repeated(String element, int count) {
        return String.join(",", Collections.nCopies(count, element));
    }

    @Test
    void aMapOfPasswordsKeepsAllKeysAndAFileOnlyItsOwn() {
        String basic =
                "'nginx.ingress.kubernetes.io/auth-type': 'basic', 'nginx.ingress.kubernetes.io/auth-secret': 'users'";
        ingress("a/site", basic, "/");
        ingress("b/site", basic + ", 'nginx.ingress.kubernetes.io/auth-secret-type': 'auth-map'", "/");
        List<ResourceKey> secrets = List.of(
                put(Resources.SECRETS, "a/users", "'data': {'auth': '', 'bob': ''}"),
                put(Resources.SECRETS, "b/users", "'data': {'auth': '', 'bob': ''}"));
        Selection selection = select();
        assertThat(secrets.stream().map(key -> copy(selection, key).path("data").size()))
                .containsExactly(1, 2);
    }

    @Test
    void aTenantsSecretDoesNotCloseASharedGateway() {
        ResourceKey gateway = put(Gateways.GATEWAYS, "infra/shared", """
                'spec': {'gatewayClassName': 'troupe', 'listeners': [{'protocol': 'HTTPS',
                 'tls': {'certificateRefs': [{'namespace': 'a', 'name': 'tls'}, {'namespace': 'b', 'name': 'tls'}]}}]}""");
        String grant = """
                'spec': {'from': [{'group': 'gateway.networking.k8s.io', 'kind': 'Gateway', 'namespace': 'infra'}], 'to': [{'kind': 'Secret'}]}""";
        put(Gateways.GRANTS, "a/grant", grant);
        ResourceKey needed = put(Gateways.GRANTS, "b/grant", grant);
        ResourceKey unused = put(Gateways.GRANTS, "c/grant", grant);
        ResourceKey large = put(Resources.SECRETS, "a/tls", "'data': {'tls.crt': '" + LARGE + "'}");
        ResourceKey small = put(Resources.SECRETS, "b/tls", "'data': {'tls.crt': 'x'}");
        Selection selection = select();
        assertThat(selection.objects()).containsKeys(gateway, needed, small).doesNotContainKeys(large, unused);
        assertThat(selection.problems().get(gateway)).contains("the namespace a has used up");
    }

    @Test
    void aRouteBeyondTheBudgetKeepsItsMatchesWithoutBackends() {
        put(
                Gateways.GATEWAYS,
                "infra/shared",
                "'spec': {'gatewayClassName': 'troupe', 'listeners': [{'protocol': 'HTTP'}]}");
        String route = """
                'spec': {'parentRefs': [{'namespace': 'infra', 'name': 'shared'}], 'hostnames': ['shop.example'],
                 'rules': [{'matches': [{'path': {'value': '/a'}}], 'backendRefs': [{'name': 'web'}], 'filters': [{'type': '%s'}]}]}""";
        ResourceKey large = put(Gateways.HTTP_ROUTES, "shop/site", route.formatted(LARGE));
        ResourceKey other = put(Gateways.HTTP_ROUTES, "other/site", route.formatted("CORS"));
        Selection selection = select();
        assertThat(selection.problems()).containsOnlyKeys(large);
        assertThat(copy(selection, large).at("/spec/rules"))
                .hasToString("[{\"matches\":[{\"path\":{\"value\":\"/a\"}}]}]");
        assertThat(copy(selection, other).at("/spec/rules/0/backendRefs")).hasSize(1);
    }

    @Test
    void eachPathOfAPlaceholderNamesABackend() {
        ResourceKey large = put(Resources.INGRESSES, "shop/site", """
                'metadata': {'annotations': {'note': '%s'}},
                'spec': {'ingressClassName': 'troupe', 'defaultBackend': {'service': {'name': 'web'}}, 'rules': [{'host': 'shop.site.example',
                 'http': {'paths': [{'path': '/a', 'pathType': 'Prefix', 'backend': {'service': {'name': 'web'}}}]}}]}""".formatted(LARGE));
        put(Resources.INGRESSES, "other/site", """
                'spec': {'ingressClassName': 'troupe', 'defaultBackend': {'service': {'name': 'web'}}, 'rules': [{'host': 'shop.site.example',
                 'http': {'paths': [{'path': '/', 'pathType': 'Prefix', 'backend': {'service': {'name': 'web'}}}]}}]}""");
        JsonNode spec = copy(select(), large).path("spec");
        assertThat(spec.at("/rules/0/http/paths/0/backend/service/name").asText())
                .isEqualTo("-");
        assertThat(spec.at("/defaultBackend/service/name").asText()).isEqualTo("-");
    }

    @Test
    void anIngressThatCannotBeReadKeepsItsLastGoodVersion() {
        ResourceKey other = ingress("other/site", "", "/");
        ResourceKey bad = ingress("shop/site", "", "/");
        StoredObject good = Objects.requireNonNull(objects.get(bad));
        select();
        objects.put(bad, new StoredObject(bad, 9, good.header(), Arrays.copyOf(good.body(), good.body().length - 1)));

        assertThat(copy(select(), bad).path("spec")).isEqualTo(good.view().path("spec"));
        assertThat(select().objects()).containsKey(other);
        assertThat(selector.failures()).containsOnlyKeys(bad);
    }
}
