package dev.troupe.proxy.gateway.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.network.ProxyNode;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The fields of the status that Troupe writes into classes, Gateways and routes. */
public final class GatewayStatus {
    /** As the conformance tests name them; the API wants them sorted. */
    private static final List<String> FEATURES = Stream.of(
                    "Gateway",
                    "GatewayAddressEmpty",
                    "GatewayHTTPListenerIsolation",
                    "GatewayHTTPSListenerDetectMisdirectedRequests",
                    "GatewayInfrastructurePropagation",
                    "GatewayPort8080",
                    "GRPCRoute",
                    "GRPCRouteNamedRouteRule",
                    "HTTPRoute",
                    "HTTPRoute303RedirectStatusCode",
                    "HTTPRoute307RedirectStatusCode",
                    "HTTPRoute308RedirectStatusCode",
                    "HTTPRouteBackendProtocolH2C",
                    "HTTPRouteBackendProtocolWebSocket",
                    "HTTPRouteBackendRequestHeaderModification",
                    "HTTPRouteBackendTimeout",
                    "HTTPRouteCORS",
                    "HTTPRouteDestinationPortMatching",
                    "HTTPRouteHostRewrite",
                    "HTTPRouteMethodMatching",
                    "HTTPRouteNamedRouteRule",
                    "HTTPRouteParentRefPort",
                    "HTTPRoutePathRedirect",
                    "HTTPRoutePathRewrite",
                    "HTTPRoutePortRedirect",
                    "HTTPRouteQueryParamMatching",
                    "HTTPRouteRequestMirror",
                    "HTTPRouteRequestMultipleMirrors",
                    "HTTPRouteRequestPercentageMirror",
                    "HTTPRouteRequestTimeout",
                    "HTTPRouteResponseHeaderModification",
                    "HTTPRouteSchemeRedirect",
                    "ReferenceGrant")
            .sorted()
            .toList();

    private GatewayStatus() {}

    /**
     * How clients reach a Gateway.
     *
     * @param note why it has no addresses, or what kind they are
     */
    public record Reach(List<String> addresses, String note) {}

    static Verdict accepted(StoredObject gatewayClass) {
        return gatewayClass.view().path("spec").has("parametersRef")
                ? Verdict.no(Verdict.ACCEPTED, "InvalidParameters", "Troupe takes no parametersRef")
                : Verdict.yes(Verdict.ACCEPTED, "Troupe serves the Gateways of this class");
    }

    public static ObjectNode ofClass(StoredObject object, Instant now) {
        ObjectNode status = Json.object();
        status.set(
                "conditions",
                Verdict.conditions(List.of(accepted(object)), object.view().at("/status/conditions"), object, now));
        ArrayNode features = status.putArray("supportedFeatures");
        FEATURES.forEach(name -> features.addObject().put("name", name));
        return status;
    }

    /** The entries of other controllers stay, and all keep their places. */
    public static ObjectNode ofRoute(StoredObject route, List<GatewayPlan.Parent> parents, Instant now) {
        Map<JsonNode, List<Verdict>> left = new LinkedHashMap<>();
        parents.forEach(parent -> left.put(parent.reference(), parent.verdicts()));
        ObjectNode status = Json.object();
        ArrayNode entries = status.putArray("parents");
        for (JsonNode present : route.view().at("/status/parents")) {
            if (!Json.text(present, "controllerName").equals(Gateways.CONTROLLER)) {
                entries.add(present.<JsonNode>deepCopy());
            } else if (left.remove(present.path("parentRef")) instanceof List<Verdict> verdicts) {
                entries.add(parent(
                        present.path("parentRef"),
                        Verdict.conditions(verdicts, present.path("conditions"), route, now)));
            }
        }
        left.forEach((reference, verdicts) ->
                entries.add(parent(reference, Verdict.conditions(verdicts, Json.array(), route, now))));
        return status;
    }

    private static ObjectNode parent(JsonNode reference, ArrayNode conditions) {
        ObjectNode entry = Json.object().put("controllerName", Gateways.CONTROLLER);
        entry.set("parentRef", reference.deepCopy());
        entry.set("conditions", conditions);
        return entry;
    }

    public static ObjectNode ofGateway(
            Gateway gateway, Reach reach, ProxyPorts ports, Collection<ProxyNode> nodes, Instant now) {
        StoredObject object = gateway.object();
        ObjectNode status = Json.object();
        ArrayNode addresses = status.putArray("addresses");
        reach.addresses()
                .forEach(address -> addresses
                        .addObject()
                        .put("type", IpAddress.read(address).isPresent() ? "IPAddress" : "Hostname")
                        .put("value", address));
        ArrayNode listeners = status.putArray("listeners");
        List<Verdict> ofValid = new ArrayList<>();
        for (Listener listener : gateway.listeners()) {
            Verdict programmed = programmed(gateway, listener, ports, nodes);
            if (listener.isValid()) {
                ofValid.add(programmed);
            }
            listeners.add(ofListener(gateway, listener, programmed, now));
        }
        JsonNode before = object.view().at("/status/conditions");
        ArrayNode conditions = Verdict.conditions(
                List.of(gateway.accepted(), programmed(gateway, reach, ofValid)), before, object, now);
        before.valueStream()
                .filter(other ->
                        Conditions.in(conditions, Json.text(other, "type")).isMissingNode())
                .forEach(other -> conditions.add(other.<JsonNode>deepCopy()));
        status.set("conditions", conditions);
        return status;
    }

    private static ObjectNode ofListener(Gateway gateway, Listener listener, Verdict programmed, Instant now) {
        ObjectNode status = Json.object()
                .put("name", listener.name())
                .put(
                        "attachedRoutes",
                        Math.toIntExact(gateway.routes(listener).stream()
                                .filter(route -> !route.isAllInvalid())
                                .count()));
        ArrayNode kinds = status.putArray("supportedKinds");
        listener.kinds()
                .forEach(kind -> kinds.addObject().put("group", Gateways.GROUP).put("kind", kind));
        Verdict accepted = listener.accepted();
        Verdict conflicted = accepted.reason().endsWith("Conflict")
                ? new Verdict("Conflicted", true, accepted.reason(), accepted.message())
                : Verdict.no("Conflicted", "NoConflicts", "No other listener conflicts with this one");
        JsonNode before = gateway.object()
                .view()
                .at("/status/listeners")
                .valueStream()
                .filter(each -> Json.text(each, "name").equals(listener.name()))
                .map(each -> each.path("conditions"))
                .findFirst()
                .orElseGet(Json::array);
        status.set(
                "conditions",
                Verdict.conditions(
                        List.of(accepted, listener.resolved(), programmed, conflicted), before, gateway.object(), now));
        return status;
    }

    private static Verdict programmed(
            Gateway gateway, Listener listener, ProxyPorts ports, Collection<ProxyNode> nodes) {
        int port = ports.of(gateway, listener);
        String claim = ports.claim(gateway, listener);
        if (!gateway.accepted().holds() || !listener.isValid()) {
            return Verdict.no(Verdict.PROGRAMMED, "Invalid", "The listener or its Gateway is not valid");
        }
        if (port == 0) {
            return Verdict.no(
                    Verdict.PROGRAMMED,
                    "Pending",
                    "No port is free: the Gateways of a namespace may have " + ProxyPorts.OF_NAMESPACE
                            + ", those of the cluster " + Gateways.PROXY_PORT_COUNT);
        }
        return nodes.stream().anyMatch(node -> node.serves(claim))
                ? Verdict.yes(Verdict.PROGRAMMED, "Nodes serve it on their port " + port)
                : Verdict.no(
                        Verdict.PROGRAMMED,
                        "Pending",
                        "No ready node listens on port " + port
                                + " yet; see troupe.ingress.enabled and the nodes' condition PortsTaken");
    }

    private static Verdict programmed(Gateway gateway, Reach reach, List<Verdict> listeners) {
        if (!gateway.accepted().holds() || listeners.isEmpty()) {
            return Verdict.no(Verdict.PROGRAMMED, "Invalid", gateway.accepted().message());
        }
        if (reach.addresses().isEmpty()) {
            return Verdict.no(Verdict.PROGRAMMED, "AddressNotAssigned", reach.note());
        }
        if (!reach.addresses().containsAll(gateway.requestedAddresses())) {
            return Verdict.no(
                    Verdict.PROGRAMMED,
                    "AddressNotUsable",
                    "The Gateway has not got " + String.join(", ", gateway.requestedAddresses())
                            + ": it can ask for one free address of an IPAddressPool");
        }
        return listeners.stream()
                .filter(each -> !each.holds())
                .findFirst()
                .orElse(Verdict.yes(Verdict.PROGRAMMED, reach.note()));
    }
}
