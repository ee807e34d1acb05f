package dev.troupe.ingresscontrollers.gateway;

import static dev.troupe.ingresscontrollers.gateway.GatewayCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.testkit.ActorTime;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class GatewayControllerTest {
    private static final String HTTP = "{name: 'http', port: 80, protocol: 'HTTP'}";
    private static final String ACCEPTED = "Accepted=True/Accepted";
    private static final String RESOLVED = "ResolvedRefs=True/ResolvedRefs";

    private final ActorTestKit actors = ActorTestKit.create(ActorTime.config());
    private final ActorTime time = ActorTime.of(actors.system());
    private final GatewayCluster cluster = new GatewayCluster(actors);

    @AfterEach
    void end() {
        cluster.close();
    }

    private int nodePort(String service) {
        eventually(() -> assertThat(cluster.at("Service", service, "/spec/ports/0/targetPort")
                        .asInt())
                .isBetween(28_000, 29_999));
        return cluster.at("Service", service, "/spec/ports/0/targetPort").asInt();
    }

    /** Lets the node report that it serves a Gateway's port 80 on one of its own. */
    private void listen(String gateway, int port) {
        String user = cluster.at("Gateway", gateway, "/metadata/uid").asText() + ".80.http";
        cluster.objects.edit(
                GatewayCluster.NODE,
                node -> node.withObject("/metadata/annotations")
                        .put(Gateways.OPEN_PORTS, "1:0," + port + ':' + Integer.toHexString(user.hashCode())));
    }

    @Test
    void sendsNobodyToANodeThatStillServesAnotherGatewayOnThePort() {
        cluster.gateway("shop/web", HTTP);
        int port = nodePort("shop/gateway-web");
        listen("shop/web", port);
        cluster.awaitConditions("Gateway", "shop/web", "/listeners/0", "Programmed=True/Programmed");
        cluster.gateway("bank/web", HTTP);
        nodePort("bank/gateway-web");
        String heir = cluster.at("Gateway", "bank/web", "/metadata/uid").asText() + ".80.http";
        cluster.objects.edit(Gateways.PORTS, map -> map.putObject("data").put(heir, Integer.toString(port)));
        eventually(() -> assertThat(cluster.at("Gateway", "bank/web", "/status/listeners/0/conditions/2/message")
                        .asText())
                .startsWith("No ready node listens on port " + port));
        eventually(() ->
                assertThat(cluster.objects.committed(Resources.ENDPOINT_SLICES)).isEmpty());
    }

    @Test
    void keepsItsServiceUntilAnotherControllerHasTheGateway() {
        cluster.gateway("shop/web", HTTP);
        listen("shop/web", nodePort("shop/gateway-web"));
        String uid = cluster.at("Service", "shop/gateway-web", "/metadata/uid").asText();
        for (String mistake : List.of("'troupe', listeners: [{name: 'http', port: 80, protocol: 'HTPP'}]", "'other'")) {
            eventually(() -> assertThat(cluster.objects.committed(Resources.ENDPOINT_SLICES))
                    .hasSize(1));
            cluster.put("Gateway", "shop/web", "spec: {gatewayClassName: " + mistake + '}');
            eventually(() -> assertThat(cluster.objects.committed(Resources.ENDPOINT_SLICES))
                    .isEmpty());
            cluster.gateway("shop/web", HTTP);
            cluster.awaitConditions("Gateway", "shop/web", "/listeners/0", "Programmed=True/Programmed");
            assertThat(cluster.at("Service", "shop/gateway-web", "/metadata/uid")
                            .asText())
                    .isEqualTo(uid);
        }
        cluster.put("GatewayClass", "other", "spec: {controllerName: 'example.com/other'}");
        cluster.put("Gateway", "shop/web", "spec: {gatewayClassName: 'other'}");
        eventually(
                () -> assertThat(cluster.objects.committed(Resources.SERVICES)).isEmpty());
    }

    @Test
    void refusesRulesThatWouldHarmOtherGateways() {
        cluster.gateway("shop/web", HTTP);
        nodePort("shop/gateway-web");
        cluster.put("HTTPRoute", "shop/bad", """
                spec: {parentRefs: [{name: 'web'}], rules: [{backendRefs: [{name: 'gateway-web', port: 80}]},
                  {matches: [{path: {type: 'RegularExpression', value: '((a{1000}){1000}){1000}'}}]},
                  {filters: [{type: 'RequestHeaderModifier', requestHeaderModifier: {set: [{name: 'A', value: 'b\\u010aC: d'}]}}]}]}""");
        cluster.awaitConditions("HTTPRoute", "shop/bad", "/parents/0", "ResolvedRefs=False/InvalidKind");
        assertThat(cluster.at("HTTPRoute", "shop/bad", "/status").findValuesAsText("message"))
                .contains(
                        "The Service shop/gateway-web belongs to a Gateway",
                        "Dropped Rule 1: invalid regular expression: expression too expensive: "
                                + "it is too large once its counts are written out; "
                                + "Dropped Rule 2: the value of the header A is not printable ASCII");
    }

    @Test
    void aNamespaceCannotTakeAllPorts() {
        cluster.gateway(
                "a/many",
                IntStream.rangeClosed(1, 501)
                        .mapToObj(port -> "{name: 'p%1$d', port: %1$d, protocol: 'HTTP'}".formatted(port))
                        .collect(Collectors.joining(",")));
        cluster.gateway("shop/web", HTTP);
        nodePort("shop/gateway-web");
        assertThat(cluster.objects.existing(Gateways.PORTS).view().path("data")).hasSize(501);
        eventually(() -> assertThat(cluster.at("Gateway", "a/many", "/status/listeners/500/conditions/2/message")
                        .asText())
                .startsWith("No port is free"));
    }

    @Test
    void createsItsClassAndNothingElse() {
        cluster.put("GatewayClass", "other", "spec: {controllerName: 'example.com/other'}");
        cluster.put("Gateway", "shop/web", "spec: {gatewayClassName: 'other', listeners: [" + HTTP + "]}");
        cluster.awaitConditions("GatewayClass", "troupe", "", ACCEPTED);
        assertThat(cluster.at("GatewayClass", "troupe", "/status/supportedFeatures")
                        .findValuesAsText("name"))
                .isSorted()
                .contains("Gateway", "HTTPRoute", "GRPCRoute", "ReferenceGrant");
        assertThat(cluster.at("GatewayClass", "other", "/status")).isEmpty();
        assertThat(cluster.at("Gateway", "shop/web", "/status")).isEmpty();
        assertThat(cluster.objects.committed(Resources.SERVICES)).isEmpty();
        assertThat(cluster.objects.find(Gateways.PORTS)).isEmpty();
    }

    @Test
    void isProgrammedWithAnAddressAndANodeThatListens() {
        cluster.put("Node", "second", """
                status: {addresses: [{type: 'InternalIP', address: '192.0.2.2'}], conditions: [{type: 'Ready', status: 'True'}]}""");
        cluster.put("Node", "first", """
                status: {addresses: [{type: 'InternalIP', address: '192.0.2.1'}, {type: 'InternalIP', address: '2001:db8::1'}],
                  conditions: [{type: 'Ready', status: 'True'}]}""");
        cluster.gateway("shop/web", HTTP);
        int port = nodePort("shop/gateway-web");
        cluster.gateway("shop/api", HTTP);
        assertThat(nodePort("shop/gateway-api")).isNotEqualTo(port);
        cluster.awaitConditions("Gateway", "shop/web", "", ACCEPTED, "Programmed=False/AddressNotAssigned");

        ResourceKey service = GatewayCluster.key("Service", "shop/gateway-web");
        cluster.objects.edit(
                service, tree -> Json.child(tree, "spec").putArray("clusterIPs").add("10.96.0.7"));
        cluster.awaitConditions("Gateway", "shop/web", "", "Programmed=False/Pending");
        assertThat(cluster.at("Gateway", "shop/web", "/status/addresses").findValuesAsText("value"))
                .containsExactly("10.96.0.7");

        cluster.put(
                "Service",
                "shop/gateway-web",
                "status: {loadBalancer: {ingress: [{ip: '192.0.2.80'}, {ip: '2001:db8::80'}]}}");
        listen("shop/web", port);
        cluster.awaitConditions("Gateway", "shop/web", "", "Programmed=True/Programmed");
        assertThat(cluster.at("Gateway", "shop/web", "/status/addresses").findValuesAsText("value"))
                .containsExactly("192.0.2.80", "2001:db8::80");
        assertThat(cluster.objects.committed(Resources.ENDPOINT_SLICES))
                .map(slice -> slice.view().path("endpoints").findValues("addresses") + " "
                        + slice.view().at("/ports/0/port"))
                .containsExactly("[[\"192.0.2.1\"]] " + port, "[[\"2001:db8::1\"]] " + port);

        time.rest();
        long head = cluster.objects.head();
        time.advance(Duration.ofMinutes(1));
        assertThat(cluster.objects.head()).isEqualTo(head);

        cluster.objects.remove(GatewayCluster.key("Gateway", "shop/web"));
        eventually(() -> assertThat(cluster.objects.find(service)).isEmpty());
        eventually(() ->
                assertThat(cluster.objects.committed(Resources.ENDPOINT_SLICES)).isEmpty());
        assertThat(cluster.objects.existing(Gateways.PORTS).view().path("data")).hasSize(1);
    }

    @Test
    void leavesAServiceOfThatNameToItsOwner() {
        cluster.put("Service", "shop/gateway-web", "spec: {type: 'ClusterIP'}");
        cluster.gateway("shop/web", HTTP);
        eventually(() -> assertThat(cluster.at("Gateway", "shop/web", "/status/conditions/1/message")
                        .asText())
                .isEqualTo("The Service gateway-web exists and does not belong to this Gateway"));
        assertThat(cluster.at("Service", "shop/gateway-web", "/spec/type").asText())
                .isEqualTo("ClusterIP");
    }

    @Test
    void keepsTheLabelsOfItsServiceInStep() {
        String spec =
                "spec: {gatewayClassName: 'troupe', infrastructure: {labels: {%s: 'x'}}, listeners: [" + HTTP + "]}";
        cluster.put("Gateway", "shop/web", spec.formatted("old"));
        nodePort("shop/gateway-web");
        cluster.put("Gateway", "shop/web", spec.formatted("recent"));
        eventually(() -> assertThat(cluster.objects
                        .existing(GatewayCluster.key("Service", "shop/gateway-web"))
                        .header()
                        .labels())
                .containsEntry("recent", "x")
                .containsEntry("gateway.networking.k8s.io/gateway-name", "web")
                .doesNotContainKey("old"));
    }

    @Test
    void namesWhatIsWrongWithEachListener() {
        cluster.certificate("vault/tls", "shop.example");
        cluster.put("Secret", "shop/broken", "data: {'tls.crt': 'SGk=', 'tls.key': 'SGk='}");
        cluster.gateway("shop/web", """
                {name: 'tcp', port: 1, protocol: 'TCP'},
                {name: 'kinds', port: 2, protocol: 'HTTP', allowedRoutes: {kinds: [{kind: 'Odd'}, {kind: 'HTTPRoute'}]}},
                {name: 'broken', port: 3, protocol: 'HTTPS', tls: {certificateRefs: [{name: 'broken'}]}},
                {name: 'far', port: 4, protocol: 'HTTPS', tls: {certificateRefs: [{name: 'tls', namespace: 'vault'}]}},
                {name: 'plain', port: 5, protocol: 'HTTP'}, {name: 'secure', port: 5, protocol: 'HTTPS'}""");
        cluster.awaitConditions("Gateway", "shop/web", "", "Accepted=True/ListenersNotValid");
        cluster.awaitConditions("Gateway", "shop/web", "/listeners/0", "Accepted=False/UnsupportedProtocol");
        cluster.awaitConditions("Gateway", "shop/web", "/listeners/1", "ResolvedRefs=False/InvalidRouteKinds");
        cluster.awaitConditions(
                "Gateway",
                "shop/web",
                "/listeners/2",
                "ResolvedRefs=False/InvalidCertificateRef",
                "Programmed=False/Invalid");
        cluster.awaitConditions("Gateway", "shop/web", "/listeners/3", "ResolvedRefs=False/RefNotPermitted");
        cluster.awaitConditions("Gateway", "shop/web", "/listeners/4", "Conflicted=True/ProtocolConflict");
        assertThat(cluster.at("Gateway", "shop/web", "/status/listeners/0/supportedKinds"))
                .isEmpty();
        assertThat(cluster.at("Gateway", "shop/web", "/status/listeners/1/supportedKinds")
                        .findValuesAsText("kind"))
                .containsExactly("HTTPRoute");

        cluster.put("ReferenceGrant", "vault/shop", """
                spec: {from: [{group: 'gateway.networking.k8s.io', kind: 'Gateway', namespace: 'shop'}], to: [{group: '', kind: 'Secret'}]}""");
        cluster.awaitConditions("Gateway", "shop/web", "/listeners/3", ACCEPTED, RESOLVED);
        cluster.certificate("shop/broken", "shop.example");
        cluster.awaitConditions("Gateway", "shop/web", "/listeners/2", RESOLVED);
    }

    @Test
    void servesNoListenerThatShouldValidateClients() {
        cluster.certificate("shop/tls", "shop.example");
        cluster.put("Gateway", "shop/web", """
                spec: {gatewayClassName: 'troupe', tls: {frontend: {default: {validation: {}}}},
                  listeners: [{name: 'https', port: 443, protocol: 'HTTPS', tls: {certificateRefs: [{name: 'tls'}]}}]}""");
        cluster.awaitConditions(
                "Gateway", "shop/web", "", "Accepted=False/ListenersNotValid", "Programmed=False/Invalid");
        assertThat(cluster.objects.committed(Resources.SERVICES)).isEmpty();
    }

    @Test
    void tellsEachRouteWhyItIsNotAttached() {
        cluster.put("Namespace", "blog", "metadata: {labels: {}}");
        cluster.gateway("shop/web", """
                {name: 'http', port: 80, protocol: 'HTTP', hostname: '*.example',
                 allowedRoutes: {namespaces: {from: 'Selector', selector: {matchLabels: {public: 'yes'}}}}}""");
        String spec =
                "spec: {hostnames: ['%s'], parentRefs: [{name: 'web', namespace: 'shop'}, {name: 'web', namespace: 'shop', port: 81}]}";
        cluster.put("HTTPRoute", "blog/posts", spec.formatted("example"));
        cluster.awaitConditions("HTTPRoute", "blog/posts", "/parents/0", "Accepted=False/NotAllowedByListeners");
        cluster.awaitConditions("HTTPRoute", "blog/posts", "/parents/1", "Accepted=False/NoMatchingParent");
        cluster.objects.edit(
                GatewayCluster.key("Namespace", "blog"),
                tree -> Json.child(Json.child(tree, "metadata"), "labels").put("public", "yes"));
        cluster.awaitConditions("HTTPRoute", "blog/posts", "/parents/0", "Accepted=False/NoMatchingListenerHostname");
        cluster.put("HTTPRoute", "blog/posts", spec.formatted("a.blog.example"));
        cluster.awaitConditions("HTTPRoute", "blog/posts", "/parents/0", ACCEPTED, RESOLVED);
        eventually(() -> assertThat(cluster.at("Gateway", "shop/web", "/status/listeners/0/attachedRoutes")
                        .asInt())
                .isOne());
    }

    @Test
    void followsTheBackendOfARouteAndKeepsTheEntriesOfOthers() {
        cluster.gateway("shop/web", HTTP);
        cluster.put("GRPCRoute", "shop/pay", """
                spec: {parentRefs: [{name: 'web'}, {name: 'mesh'}], rules: [{backendRefs: [{name: 'pay', namespace: 'bank', port: 80}]}]},
                status: {parents: [{controllerName: 'example.com/other', parentRef: {name: 'mesh'}, conditions: []}]}""");
        cluster.awaitConditions("GRPCRoute", "shop/pay", "/parents/1", ACCEPTED, "ResolvedRefs=False/RefNotPermitted");
        cluster.put("ReferenceGrant", "bank/shop", """
                spec: {from: [{group: 'gateway.networking.k8s.io', kind: 'GRPCRoute', namespace: 'shop'}],
                  to: [{group: '', kind: 'Service', name: 'pay'}]}""");
        cluster.awaitConditions("GRPCRoute", "shop/pay", "/parents/1", "ResolvedRefs=False/BackendNotFound");
        cluster.put("Service", "bank/pay", "spec: {ports: [{port: 80}]}");
        cluster.awaitConditions("GRPCRoute", "shop/pay", "/parents/1", RESOLVED);
        cluster.objects.remove(GatewayCluster.key("Gateway", "shop/web"));
        eventually(() -> assertThat(
                        cluster.at("GRPCRoute", "shop/pay", "/status/parents").findValuesAsText("controllerName"))
                .containsExactly("example.com/other"));
    }

    @Test
    void acceptsNoGatewayThatIsToShowBackendsACertificate() {
        cluster.put(
                "Gateway",
                "shop/web",
                "spec: {gatewayClassName: 'troupe', tls: {backend: {clientCertificateRef: {name: 'own'}}}, listeners: ["
                        + HTTP + "]}");
        cluster.awaitConditions("Gateway", "shop/web", "", "Accepted=False/Invalid");
    }
}
