package dev.troupe.multijvm.extremes;

import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.SeveralNodes;
import dev.troupe.multijvm.failure.WorkerIngress;
import java.net.Socket;

/** An ordinary application in another namespace. Each check changes it, so a component that only serves its last state fails. */
final class Neighbour {
    private static final String MANIFEST = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web, version: %1$s}}
                spec:
                  nodeSelector: {kubernetes.io/hostname: node-4}
                  terminationGracePeriodSeconds: 0
                  containers: [{name: web, image: "nginx:1.14.2"}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: %1$s}
            spec: {selector: {version: %1$s}, ports: [{port: 80}]}
            ---
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata: {name: web}
            spec:
              rules:
              - host: %1$s.example
                http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: %1$s, port: {number: 80}}}}]}
            """;

    private final ExtremesCluster cluster;
    private int versions;

    /** It is served before the first extreme object is sent, so the proxies run and have their ports. */
    Neighbour(ExtremesCluster cluster) {
        this.cluster = cluster;
        rollOut();
    }

    /** A new version rolls out on the worker, its new Service has a name and an address, and every node's proxy serves it. */
    void rollOut() {
        versions++;
        String version = "v" + versions;
        Kubectl kubectl = cluster.kubectl();
        kubectl.apply(MANIFEST.formatted(version));
        kubectl.run("rollout", "status", "deployment/web", "--timeout=90s");
        String clusterIp = kubectl.run("get", "service", version, "-o", "jsonpath={.spec.clusterIP}");
        String script = "nslookup -type=a %1$s.default.svc.cluster.local | grep -q ' %2$s$' && wget -qO- %2$s"
                .formatted(version, clusterIp);
        SeveralNodes.awaitTrue(
                "a pod resolves the Service's name, and reaches its address",
                () -> kubectl.attempt("", "exec", "service/" + version, "--", "sh", "-c", script)
                        .out()
                        .contains("Welcome"));
        for (String address : cluster.nodes().nodeAddresses()) {
            SeveralNodes.awaitTrue(
                    "the proxy at " + address + " serves the Ingress",
                    () -> WorkerIngress.page(new Socket(address, 80), version + ".example")
                            .startsWith("200 Welcome"));
        }
    }
}
