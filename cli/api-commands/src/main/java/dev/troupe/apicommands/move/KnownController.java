package dev.troupe.apicommands.move;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A common controller that works for objects with certain labels or annotations.
 *
 * @param name occurs in the names of its workloads and bindings
 * @param marks a regular expression for their keys
 * @param loss what happens without it
 */
record KnownController(String name, String marks, String loss) {
    private static final String PARTS =
            "controller|manager|operator|server|viewer|clusterrole|(agent-|proxy-|sidecar-|connect-)?injector";

    private static final String NO_SIDECAR = "its pods get no sidecar";
    private static final String NO_UPDATE = "nothing keeps its data up to date";

    static final List<KnownController> ALL = List.of(
            new KnownController(
                    "cert-manager",
                    "cert-manager.io/(certificate-name|issuer|cluster-issuer|issuer-name)|kubernetes.io/tls-acme",
                    "nobody will renew its certificate, unless you delete the Secret so that Troupe issues one"),
            new KnownController("cert-manager", "cert-manager.io/inject-.*", "nothing updates its CA bundle"),
            new KnownController(
                    "external-dns", "external-dns\\..*/.*", "its DNS records keep leading to the old cluster"),
            new KnownController("external-secrets", ".*external-secrets.io/.*", NO_UPDATE),
            new KnownController("sealed-secrets", "sealedsecrets.bitnami.com/.*", NO_UPDATE),
            new KnownController("reflector", "reflector.v1.k8s.emberstack.com/.*", NO_UPDATE),
            new KnownController("replicator", "replicator.v1.mittwald.de/.*", NO_UPDATE),
            new KnownController("trust-manager", "trust.cert-manager.io/.*", NO_UPDATE),
            new KnownController(
                    "istio",
                    "istio-injection|istio.io/(rev|dataplane-mode)|sidecar.istio.io/inject",
                    "its pods are outside the mesh"),
            new KnownController("linkerd", "linkerd.io/inject", NO_SIDECAR),
            new KnownController("consul", "consul.hashicorp.com/connect-inject", NO_SIDECAR),
            new KnownController("vault", "vault.hashicorp.com/agent-inject", NO_SIDECAR),
            new KnownController("dapr", "dapr.io/enabled", NO_SIDECAR),
            new KnownController(
                    "opentelemetry-operator",
                    "(sidecar|instrumentation).opentelemetry.io/inject.*",
                    "its pods are not instrumented"),
            new KnownController("velero", "backup.velero.io/backup-volumes", "its volumes are not backed up"));

    /** Whether a workload or a binding is its own, and not that of a plugin or of a program with a similar name. */
    boolean isNamed(String program) {
        return program.matches("(.*-)?" + name + "d?(-(" + PARTS + ")(-.*)?)?");
    }

    /** Whether a manifest, or a template in it, asks for this controller. */
    boolean isNeededBy(JsonNode manifest) {
        return Stream.of("annotations", "labels")
                .flatMap(field -> manifest.findValues(field).stream())
                .flatMap(JsonNode::propertyStream)
                .filter(mark -> !mark.getValue().asText().matches("false|disabled|none"))
                .map(Map.Entry::getKey)
                .anyMatch(key -> key.matches(marks));
    }
}
