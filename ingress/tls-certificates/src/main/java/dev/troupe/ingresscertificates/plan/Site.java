package dev.troupe.ingresscertificates.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.object.StoredObject;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the hosts and Secrets of Ingresses and Gateways. */
public final class Site {
    private static final int LONGEST_STEM = 242;

    private Site() {}

    public static boolean isGateway(StoredObject site) {
        return site.key().resource().equals(Gateways.GATEWAYS);
    }

    /** The hosts that it names and serves. Those under {@code tls} count only if an Ingress takes requests for every host. */
    static Set<String> hosts(StoredObject site) {
        if (isGateway(site)) {
            return names(listeners(site).map(listener -> Json.text(listener, "hostname")));
        }
        JsonNode spec = site.view().path("spec");
        boolean everyHost = spec.path("rules").isEmpty()
                || spec.path("rules")
                        .valueStream()
                        .anyMatch(rule -> Json.text(rule, "host").isEmpty());
        return everyHost
                ? names(Stream.concat(ruleHosts(site).stream(), tls(site).flatMap(Site::listed)))
                : ruleHosts(site);
    }

    /** The class without which no controller serves it; empty if its spec names none. */
    public static Optional<ResourceKey> requiredClass(StoredObject site) {
        String name = isGateway(site)
                ? Gateways.className(site)
                : Json.text(site.view().path("spec"), "ingressClassName");
        String resource = isGateway(site) ? Gateways.CLASSES : Resources.INGRESS_CLASSES;
        return name.isEmpty() ? Optional.empty() : Optional.of(ResourceKey.clusterScoped(resource, name));
    }

    /** Whether a Gateway has accepted this route. */
    public static boolean isAttached(StoredObject route) {
        return route.view()
                .at("/status/parents")
                .valueStream()
                .map(parent -> Conditions.in(parent.path("conditions"), "Accepted"))
                .anyMatch(accepted -> Json.text(accepted, "status").equals("True"));
    }

    /** The hosts of an Ingress's rules. */
    static Set<String> ruleHosts(StoredObject ingress) {
        return names(ingress.view().at("/spec/rules").valueStream().map(rule -> Json.text(rule, "host")));
    }

    /** The hosts for each Secret of its own namespace that its spec names. A Secret may have none. */
    static Map<String, Set<String>> secrets(StoredObject site) {
        Map<String, Set<String>> all = new TreeMap<>();
        if (isGateway(site)) {
            listeners(site)
                    .filter(listener -> Json.text(listener, "protocol").equals("HTTPS"))
                    .forEach(listener -> addSecrets(listener, site.key().namespace(), all));
        } else {
            tls(site)
                    .forEach(tls -> all.computeIfAbsent(Json.text(tls, "secretName"), _ -> new TreeSet<>())
                            .addAll(tls.path("hosts").isEmpty() ? ruleHosts(site) : names(listed(tls))));
            all.remove("");
        }
        return all;
    }

    private static void addSecrets(JsonNode listener, String namespace, Map<String, Set<String>> all) {
        for (JsonNode reference : listener.at("/tls/certificateRefs")) {
            Gateways.target(reference, "Secret", Resources.SECRETS, namespace)
                    .filter(secret -> secret.namespace().equals(namespace))
                    .ifPresent(secret -> all.computeIfAbsent(secret.name(), _ -> new TreeSet<>())
                            .addAll(names(Stream.of(Json.text(listener, "hostname")))));
        }
    }

    /** The Secret for an Ingress whose spec names none. */
    static String impliedSecret(StoredObject ingress) {
        String name = ingress.key().name();
        return (name.length() > LONGEST_STEM ? Hashes.of(name) : name) + "-troupe-tls";
    }

    /** Why an ACME server cannot reach it; empty if nothing is known against that. */
    static Optional<String> unreachable(StoredObject site) {
        if (!isGateway(site)) {
            return Optional.empty();
        }
        String name = "the Gateway " + site.key().name();
        if (listeners(site)
                .noneMatch(listener -> Json.text(listener, "protocol").equals("HTTP"))) {
            return Optional.of(name + " needs an HTTP listener, because the ACME server connects to port 80");
        }
        return Conditions.isTrue(site.view(), "Programmed")
                ? Optional.empty()
                : Optional.of(name + " is not programmed");
    }

    private static Stream<JsonNode> listeners(StoredObject gateway) {
        return gateway.view().at("/spec/listeners").valueStream();
    }

    private static Stream<JsonNode> tls(StoredObject ingress) {
        return ingress.view().at("/spec/tls").valueStream();
    }

    private static Stream<String> listed(JsonNode tls) {
        return Json.texts(tls.path("hosts")).stream();
    }

    private static Set<String> names(Stream<String> hosts) {
        return hosts.filter(host -> !host.isEmpty())
                .map(host -> host.toLowerCase(Locale.ROOT))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
