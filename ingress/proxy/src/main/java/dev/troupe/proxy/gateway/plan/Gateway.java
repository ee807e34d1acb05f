package dev.troupe.proxy.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.object.StoredObject;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A Gateway of one of Troupe's classes, with the routes that are attached to its listeners. */
public final class Gateway {
    private final StoredObject object;
    private final List<Listener> listeners;
    private final Verdict accepted;
    /** By the listener's name, the oldest first. */
    private final Map<String, Set<Route>> attached = new HashMap<>();

    Gateway(StoredObject object, StoredObject gatewayClass, Gateways.Grants grants, GatewayInputs inputs) {
        this.object = object;
        this.listeners = object.view()
                .at("/spec/listeners")
                .valueStream()
                .map(listener -> Listener.of(listener, object, grants, inputs))
                .toList();
        this.accepted = accepted(object.view().path("spec"), gatewayClass, listeners);
    }

    private static Verdict accepted(JsonNode spec, StoredObject gatewayClass, List<Listener> listeners) {
        if (spec.path("infrastructure").has("parametersRef")
                || !GatewayStatus.accepted(gatewayClass).holds()) {
            return Verdict.no(
                    Verdict.ACCEPTED,
                    "InvalidParameters",
                    "The Gateway or its class has a parametersRef; Troupe takes none");
        }
        if (spec.at("/tls/backend").has("clientCertificateRef")) {
            return Verdict.no(
                    Verdict.ACCEPTED,
                    "Invalid",
                    "spec.tls.backend is not supported: Troupe shows backends no certificate");
        }
        for (JsonNode address : spec.path("addresses")) {
            if (!address.path("type").asText("IPAddress").equals("IPAddress")) {
                return Verdict.no(
                        Verdict.ACCEPTED, "UnsupportedAddress", "Only addresses of the type IPAddress are supported");
            }
        }
        List<String> invalid = listeners.stream()
                .filter(each -> !each.isValid())
                .map(Listener::name)
                .toList();
        return invalid.isEmpty()
                ? Verdict.yes(Verdict.ACCEPTED, "The Gateway is valid")
                : new Verdict(
                        Verdict.ACCEPTED,
                        listeners.stream().anyMatch(each -> each.accepted().holds()),
                        "ListenersNotValid",
                        "These listeners are not valid: " + String.join(", ", invalid));
    }

    public StoredObject object() {
        return object;
    }

    List<Listener> listeners() {
        return listeners;
    }

    Verdict accepted() {
        return accepted;
    }

    Set<Route> routes(Listener listener) {
        return attached.getOrDefault(listener.name(), Set.of());
    }

    /** The addresses that its spec asks for. */
    List<String> requestedAddresses() {
        return object.view()
                .at("/spec/addresses")
                .valueStream()
                .map(address -> Json.text(address, "value"))
                .filter(value -> !value.isEmpty())
                .map(value -> IpAddress.read(value).map(IpAddress::toString).orElse(value))
                .toList();
    }

    /** The accepted listeners by port; none if the Gateway is not accepted. A missing certificate does not cost it a port. */
    Map<Integer, List<Listener>> ports() {
        return listeners.stream()
                .filter(listener -> accepted.holds() && listener.accepted().holds())
                .collect(Collectors.groupingBy(Listener::port, TreeMap::new, Collectors.toList()));
    }

    /** Attaches a route to the listeners that a reference selects, and returns its condition Accepted. */
    Verdict attach(Route route, JsonNode parent, GatewayInputs inputs) {
        List<Listener> named = listeners.stream()
                .filter(each -> parent.path("sectionName").asText(each.name()).equals(each.name()))
                .filter(each -> parent.path("port").asInt(each.port()) == each.port())
                .toList();
        if (named.isEmpty()) {
            return Verdict.no(Verdict.ACCEPTED, "NoMatchingParent", "No listener has this sectionName and port");
        }
        List<Listener> allowing = named.stream()
                .filter(each -> each.allows(route.object(), object.key().namespace(), inputs))
                .toList();
        if (allowing.isEmpty()) {
            return Verdict.no(
                    Verdict.ACCEPTED, "NotAllowedByListeners", "No listener allows routes of this kind and namespace");
        }
        List<Listener> matching = allowing.stream()
                .filter(each -> !hostnames(each, route).isEmpty())
                .toList();
        if (matching.isEmpty()) {
            return Verdict.no(
                    Verdict.ACCEPTED, "NoMatchingListenerHostname", "No listener has one of the route's hostnames");
        }
        // Also a route without a valid rule: its requests must fail, and not reach another route past its filters.
        matching.forEach(each -> attached.computeIfAbsent(each.name(), name -> new LinkedHashSet<>())
                .add(route));
        return route.isAllInvalid()
                ? Verdict.no(Verdict.ACCEPTED, "UnsupportedValue", route.problems())
                : Verdict.yes(Verdict.ACCEPTED, "The route is attached");
    }

    static Set<String> hostnames(Listener listener, Route route) {
        return Hostnames.common(
                listener.hostname(), Json.texts(route.object().view().at("/spec/hostnames")));
    }
}
