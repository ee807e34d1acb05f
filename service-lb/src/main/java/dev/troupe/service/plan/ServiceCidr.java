package dev.troupe.service.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.api.view.ObjectMetaView;
import java.util.List;
import java.util.Optional;

/** Reads ServiceCIDR objects. */
public final class ServiceCidr {
    /** Keeps a ServiceCIDR while Services have addresses that only it contains. */
    public static final String FINALIZER = "networking.k8s.io/service-cidr-finalizer";

    public static final String READY = "Ready";
    public static final String READY_MESSAGE = "Kubernetes Service CIDR is ready";

    private ServiceCidr() {}

    /** One range, or one of each family. */
    public static List<IpNetwork> networks(JsonNode range) {
        return Json.texts(range.at("/spec/cidrs")).stream()
                .map(IpNetwork::read)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Whether Services get addresses from it. */
    public static boolean isOpen(JsonNode range) {
        return !ObjectMetaView.of(range).isTerminating()
                && !Conditions.status(range, READY).equals("False");
    }
}
