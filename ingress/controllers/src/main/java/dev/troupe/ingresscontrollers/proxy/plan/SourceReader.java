package dev.troupe.ingresscontrollers.proxy.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.ingresscontrollers.proxy.plan.ProxyCopy.SecretUse;
import dev.troupe.ingresscontrollers.proxy.plan.RouteSource.Need;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.network.IngressCertificates;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.proxy.ingress.plan.IngressRoutes;
import dev.troupe.routes.Access;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads Ingresses, Gateways and routes. Equal readers give the same results.
 *
 * @param classes Troupe's IngressClasses and GatewayClasses
 * @param gateways those of these classes
 */
record SourceReader(
        Map<ResourceKey, StoredObject> classes,
        Map<ResourceKey, StoredObject> gateways,
        List<StoredObject> grants,
        List<StoredObject> tlsPolicies) {

    static SourceReader of(Function<String, List<StoredObject>> all) {
        Map<ResourceKey, StoredObject> classes = new HashMap<>();
        all.apply(Resources.INGRESS_CLASSES).stream()
                .filter(each -> IngressClasses.isOurs(each.view()))
                .forEach(each -> classes.put(each.key(), each));
        all.apply(Gateways.CLASSES).stream().filter(Gateways::isOurs).forEach(each -> classes.put(each.key(), each));
        Map<ResourceKey, StoredObject> gateways = new HashMap<>();
        for (StoredObject gateway : all.apply(Gateways.GATEWAYS)) {
            String name = Gateways.className(gateway);
            if (!name.isEmpty() && classes.containsKey(ResourceKey.clusterScoped(Gateways.CLASSES, name))) {
                gateways.put(gateway.key(), gateway);
            }
        }
        return new SourceReader(classes, gateways, all.apply(Gateways.GRANTS), all.apply(Gateways.TLS_POLICIES));
    }

    /** Empty if it belongs to another controller. */
    Optional<RouteSource> read(StoredObject object) {
        return switch (object.key().resource()) {
            case Resources.INGRESSES -> withDefaults(object).map(ingress -> ingress(object, ingress));
            case Gateways.GATEWAYS ->
                Optional.ofNullable(gateways.get(object.key())).map(this::gateway);
            default -> route(object);
        };
    }

    /** An Ingress with the defaults of its class; empty if the class is not Troupe's. */
    Optional<JsonNode> withDefaults(StoredObject ingress) {
        return Optional.of(IngressClasses.className(ingress.view()))
                .filter(name -> !name.isEmpty())
                .map(name -> classes.get(ResourceKey.clusterScoped(Resources.INGRESS_CLASSES, name)))
                .map(its -> IngressClasses.withDefaults(ingress.view(), its.view()));
    }

    private static RouteSource ingress(StoredObject object, JsonNode ingress) {
        IngressRoutes routes = IngressRoutes.of(ingress);
        Set<Need> needs = new HashSet<>();
        routes.services().forEach(name -> needs.add(new Need(ResourceKey.parse(Resources.SERVICES + '/' + name))));
        IngressClasses.certificates(ingress).forEach(key -> needs.add(new Need(key, Set.of(SecretUse.CERTIFICATE))));
        routes.rules().flatMap(found -> found.rule().filters().stream()).forEach(filter -> {
            if (filter instanceof Access access && access.basic() instanceof Access.Basic basic) {
                SecretUse use = basic.byKey() ? SecretUse.PASSWORD_MAP : SecretUse.PASSWORD_FILE;
                needs.add(new Need(basic.secret(), Set.of(use)));
            }
        });
        boolean closesHosts = routes.closesHosts() != null;
        boolean onlyDiverts = routes.canary() != null && !closesHosts;
        return new RouteSource(
                new ProxyCopy(object, Set.of(), RouteWeights.ofTables(ingress, routes)),
                routes.createdAt(),
                needs,
                onlyDiverts ? Set.of() : routes.hosts(),
                closesHosts || routes.rules().anyMatch(found -> found.rule().isGuarded()));
    }

    /** A Gateway has ports of its own, so no other one can get its requests. */
    private RouteSource gateway(StoredObject gateway) {
        Set<Need> needs = new HashSet<>();
        for (JsonNode listener : gateway.view().at("/spec/listeners")) {
            if (Json.text(listener, "protocol").equals("HTTPS")) {
                needs.add(new Need(IngressCertificates.privateSecret(gateway.key()), Set.of(SecretUse.CERTIFICATE)));
                for (JsonNode reference : listener.at("/tls/certificateRefs")) {
                    Gateways.target(
                                    reference,
                                    "Secret",
                                    Resources.SECRETS,
                                    gateway.key().namespace())
                            .map(key -> new Need(key, Set.of(SecretUse.CERTIFICATE)))
                            .ifPresent(secret -> needs.addAll(permitted(gateway, "Secret", secret)));
                }
            }
        }
        ProxyCopy copy = new ProxyCopy(gateway, Set.of(), 0);
        return new RouteSource(copy, gateway.metadata().creationTimestampText(), needs, Set.of(), false);
    }

    private Optional<RouteSource> route(StoredObject route) {
        JsonNode spec = route.view().path("spec");
        String namespace = route.key().namespace();
        long listeners = spec.path("parentRefs")
                .valueStream()
                .mapToLong(parent -> listeners(parent, namespace))
                .sum();
        if (listeners == 0) {
            return Optional.empty();
        }
        // Listeners can select routes by the labels of their Namespace.
        Set<Need> needs = new HashSet<>(Set.of(new Need(ResourceKey.clusterScoped(Resources.NAMESPACES, namespace))));
        List<JsonNode> backends = new ArrayList<>(spec.findValues("backendRef"));
        spec.findValues("backendRefs").forEach(some -> some.forEach(backends::add));
        for (JsonNode backend : backends) {
            Gateways.target(backend, "Service", Resources.SERVICES, namespace)
                    .ifPresent(service -> needs.addAll(backend(route, service)));
        }
        List<String> hostnames = Json.texts(spec.path("hostnames"));
        return Optional.of(new RouteSource(
                new ProxyCopy(route, Set.of(), RouteWeights.ofTables(route.view(), listeners)),
                route.metadata().creationTimestampText(),
                needs,
                hostnames.isEmpty() ? Set.of("") : Set.copyOf(hostnames),
                spec.findValues("filters").stream().anyMatch(filters -> !filters.isEmpty())));
    }

    /** A Service comes with its BackendTLSPolicies. They count for the same budget, so the proxy gets all or none. */
    private List<Need> backend(StoredObject route, ResourceKey service) {
        List<Need> needs = new ArrayList<>(permitted(route, "Service", new Need(service)));
        if (needs.isEmpty()) {
            return needs;
        }
        for (StoredObject policy : tlsPolicies) {
            if (!Gateways.targetsOf(policy, service).isEmpty()) {
                needs.add(new Need(policy.key()));
            }
        }
        return needs;
    }

    /** To how many of Troupe's listeners a reference can attach a route. */
    private long listeners(JsonNode parent, String routeNamespace) {
        String name = Json.text(parent, "name");
        String namespace = parent.path("namespace").asText(routeNamespace);
        StoredObject gateway =
                name.isEmpty() ? null : gateways.get(new ResourceKey(Gateways.GATEWAYS, namespace, name));
        if (gateway == null) {
            return 0;
        }
        return parent.has("sectionName")
                ? 1
                : gateway.view().at("/spec/listeners").size();
    }

    /** The target, with a ReferenceGrant if it needs one; nothing if no grant allows it. */
    private List<Need> permitted(StoredObject from, String kind, Need target) {
        String namespace = target.key().namespace();
        if (namespace.equals(from.key().namespace())) {
            return List.of(target);
        }
        return grants.stream()
                .filter(grant -> grant.key().namespace().equals(namespace))
                .filter(grant -> Gateways.mayRefer(from, kind, target.key(), _ -> List.of(grant)))
                .findFirst()
                .map(grant -> List.of(target, new Need(grant.key())))
                .orElse(List.of());
    }
}
