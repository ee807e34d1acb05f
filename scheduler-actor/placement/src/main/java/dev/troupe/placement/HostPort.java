package dev.troupe.placement;

import dev.troupe.api.WorkLimit;
import dev.troupe.api.view.ContainerPortView;
import dev.troupe.api.view.ContainerView;
import dev.troupe.api.view.PodSpecView;
import java.util.ArrayList;
import java.util.List;

/**
 * A host port that a pod uses.
 *
 * @param address {@code 0.0.0.0} for all addresses of the node
 */
public record HostPort(String address, String protocol, int port) {
    private static final String ANY = "0.0.0.0";

    static List<HostPort> of(PodSpecView spec) {
        List<HostPort> list = new ArrayList<>();
        for (ContainerView container : spec.containersAndSidecars()) {
            for (ContainerPortView port : container.ports()) {
                if (port.hostPort() > 0) {
                    list.add(new HostPort(
                            port.hostIP().isEmpty() ? ANY : port.hostIP(), port.protocol(), port.hostPort()));
                }
            }
        }
        return List.copyOf(list);
    }

    public boolean conflictsWith(HostPort other) {
        WorkLimit.spend(1);
        return port == other.port
                && protocol.equals(other.protocol)
                && (address.equals(other.address) || address.equals(ANY) || other.address.equals(ANY));
    }
}
