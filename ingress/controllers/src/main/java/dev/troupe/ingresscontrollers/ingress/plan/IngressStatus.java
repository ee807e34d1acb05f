package dev.troupe.ingresscontrollers.ingress.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.api.view.ConditionView;
import dev.troupe.api.view.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/** Where an Ingress is served, as in its status. */
public final class IngressStatus {
    private IngressStatus() {}

    /**
     * The addresses at which a Node serves Ingresses, none while it is not ready. An external address hides the internal ones of
     * its family.
     */
    public static List<String> addresses(NodeView node) {
        ConditionView ready = node.status().condition("Ready");
        if (ready.exists() && !ready.isTrue()) {
            return List.of();
        }
        List<String> external = node.status().externalIPs();
        List<String> shown = new ArrayList<>(external);
        for (String internal : node.status().internalIPs()) {
            if (external.stream().noneMatch(other -> other.contains(":") == internal.contains(":"))) {
                shown.add(internal);
            }
        }
        return shown;
    }

    /** {@code status.loadBalancer.ingress} for these addresses or hostnames. */
    public static ArrayNode of(SortedSet<String> addresses) {
        ArrayNode list = Json.array();
        addresses.forEach(
                address -> list.addObject().put(IpAddress.read(address).isPresent() ? "ip" : "hostname", address));
        return list;
    }
}
