package dev.troupe.proxy.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.WorkLimit;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All that Troupe serves of Gateway API. The controller and every node compute it from the same objects. */
public final class GatewayPlan {
    private static final Comparator<StoredObject> OLDEST_FIRST = Comparator.<StoredObject, String>comparing(
                    route -> route.metadata().creationTimestampText())
            .thenComparing(route -> route.key().namespace() + '/' + route.key().name());

    private final Map<String, StoredObject> classes = new TreeMap<>();
    private final Map<String, Gateway> gateways = new TreeMap<>();
    private final Map<StoredObject, List<Parent>> routes = new LinkedHashMap<>();
    private final Set<ResourceKey> services = new HashSet<>();
    private final List<StoredObject> tlsPolicies;

    /** What one of Troupe's Gateways says about a route. */
    public record Parent(JsonNode reference, List<Verdict> verdicts) {}

    public GatewayPlan(GatewayInputs inputs) {
        tlsPolicies = inputs.all(Gateways.TLS_POLICIES);
        inputs.all(Gateways.CLASSES).stream()
                .filter(Gateways::isOurs)
                .forEach(each -> classes.put(each.key().name(), each));
        Map<String, List<StoredObject>> granted = inputs.all(Gateways.GRANTS).stream()
                .collect(Collectors.groupingBy(grant -> grant.key().namespace()));
        Gateways.Grants grants = namespace -> granted.getOrDefault(namespace, List.of());
        for (StoredObject gateway : inputs.all(Gateways.GATEWAYS)) {
            if (classes.get(Gateways.className(gateway)) instanceof StoredObject its) {
                gateways.put(
                        gateway.key().namespace() + '/' + gateway.key().name(),
                        new Gateway(gateway, its, grants, inputs));
            }
        }
        Stream.concat(inputs.all(Gateways.HTTP_ROUTES).stream(), inputs.all(Gateways.GRPC_ROUTES).stream())
                .sorted(OLDEST_FIRST)
                .forEach(route -> routes.put(route, attach(route, grants, inputs)));
    }

    private List<Parent> attach(StoredObject object, Gateways.Grants grants, GatewayInputs inputs) {
        List<Parent> parents = new ArrayList<>();
        Route route = null;
        for (JsonNode parent : object.view().at("/spec/parentRefs")) {
            Gateway gateway = gateways.get(
                    parent.path("namespace").asText(object.key().namespace()) + '/' + Json.text(parent, "name"));
            if (gateway == null
                    || !parent.path("group").asText(Gateways.GROUP).equals(Gateways.GROUP)
                    || !parent.path("kind").asText("Gateway").equals("Gateway")) {
                continue;
            }
            try {
                route = route == null ? WorkLimit.call(() -> new Route(object, grants, tlsPolicies, inputs)) : route;
            } catch (RuntimeException e) {
                Verdict refused = new Verdict("Accepted", false, "UnsupportedValue", Failures.text(e));
                parents.add(new Parent(parent, List.of(refused)));
                continue;
            }
            Verdict accepted = gateway.attach(route, parent, inputs);
            List<Verdict> verdicts = new ArrayList<>(List.of(accepted, route.resolved()));
            if (accepted.holds()) {
                services.addAll(route.services());
                if (!route.problems().isEmpty()) {
                    verdicts.add(new Verdict("PartiallyInvalid", true, "UnsupportedValue", route.problems()));
                }
            }
            parents.add(new Parent(parent, verdicts));
        }
        return parents;
    }

    public Collection<StoredObject> classes() {
        return classes.values();
    }

    public Collection<Gateway> gateways() {
        return gateways.values();
    }

    /** All routes; those of other controllers have no parents. */
    public Map<StoredObject, List<Parent>> routes() {
        return routes;
    }

    /** The Services to which attached routes send requests. */
    public Set<ResourceKey> services() {
        return services;
    }

    /** What to serve, by the port of the nodes. */
    public Map<Integer, PortRoutes> tables(ProxyPorts ports) {
        Map<Integer, PortRoutes> tables = new TreeMap<>();
        for (Gateway gateway : gateways()) {
            for (List<Listener> listeners : gateway.ports().values()) {
                int port = ports.of(gateway, listeners.getFirst());
                if (port != 0 && listeners.stream().anyMatch(Listener::isValid)) {
                    tables.put(port, new PortRoutes(gateway, listeners, ports.claim(gateway, listeners.getFirst())));
                }
            }
        }
        return tables;
    }
}
