package dev.troupe.multijvm.failure;

import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.Kubectl;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Locale;

/** Two Gateways with the same port, served by control nodes and workers. */
record WorkerGateway(ClusterUnderTest cluster, Kubectl kubectl) {
    private static final String DEFINITION = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata:
              name: %2$s.gateway.networking.k8s.io
              annotations: {api-approved.kubernetes.io: "unapproved, for tests"}
            spec:
              group: gateway.networking.k8s.io
              scope: %3$s
              names: {kind: %1$s, plural: %2$s}
              versions:
              - name: v1
                served: true
                storage: true
                subresources: {status: {}}
                schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;
    private static final String GATEWAY = """
            apiVersion: gateway.networking.k8s.io/v1
            kind: Gateway
            metadata: {name: %1$s}
            spec: {gatewayClassName: troupe, listeners: [{name: http, port: 80, protocol: HTTP}]}
            ---
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata: {name: %1$s}
            spec: {parentRefs: [{name: %1$s}], rules: [{backendRefs: [{name: %1$s, port: 80}]}]}
            """;

    void run() {
        kubectl.run("run", "stall", "--image=nginx:1.14.2", "--port=80", "--expose");
        define("GatewayClass", "Cluster");
        define("Gateway", "Namespaced");
        define("HTTPRoute", "Namespaced");
        kubectl.apply(GATEWAY.formatted("stall") + "---\n" + GATEWAY.formatted("missing"));
        kubectl.run("wait", "--for=condition=Programmed", "gateway/stall", "gateway/missing", "--timeout=60s");
        kubectl.run("wait", "--for=condition=Ready", "pod/stall", "--timeout=150s");
        assertThat(kubectl.run("get", "gateways", "-o", "jsonpath={.items[*].status.addresses[0].value}")
                        .split(" ", -1))
                .hasSize(2)
                .doesNotHaveDuplicates();
        for (String node : List.of("node-1", "node-2", "node-3")) {
            awaitTrue(node + " serves the route", () -> page(node, "stall").startsWith("200 "));
            awaitTrue(
                    node + " misses the other's backend",
                    () -> page(node, "missing").startsWith("500 "));
        }
        assertThat(kubectl.json("get", "httproute", "missing").path("status").findValuesAsText("reason"))
                .containsExactly("Accepted", "BackendNotFound");
        kubectl.run("delete", "gateways,httproutes", "--all");
        awaitTrue(
                "the Services go with their Gateways",
                () -> !kubectl.run("get", "services").contains("gateway-"));
        kubectl.run("delete", "pod,service", "stall", "--now");
    }

    private void define(String kind, String scope) {
        String plural = kind.toLowerCase(Locale.ROOT) + (kind.endsWith("s") ? "es" : "s");
        kubectl.apply(DEFINITION.formatted(kind, plural, scope));
        kubectl.run("wait", "--for=condition=Established", "crd/" + plural + ".gateway.networking.k8s.io");
    }

    /** A node port of a Gateway's Service leads only to that node's proxy. */
    private String page(String node, String gateway) throws IOException {
        int port = kubectl.json("get", "service", "gateway-" + gateway)
                .at("/spec/ports/0/nodePort")
                .asInt();
        return WorkerIngress.page(new Socket(cluster.address(node), port), "stall.example");
    }
}
