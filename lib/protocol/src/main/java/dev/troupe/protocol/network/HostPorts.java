package dev.troupe.protocol.network;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Forwards ports of a node to its pods. All calls are idempotent; failed calls may be retried. */
public interface HostPorts {

    /** Forwards the node's ports to this target; replaces the owner's previous forwarding. */
    CompletionStage<Void> publish(Forwarding forwarding);

    /** Removes the owner's forwarding. */
    CompletionStage<Void> withdraw(String owner);

    /** Replaces all forwardings, also those left by a crashed predecessor. */
    CompletionStage<Void> replaceAll(List<Forwarding> forwardings);

    /**
     * @param owner the id of the pod's sandbox
     * @param addresses the addresses of the pod, one of each family
     */
    record Forwarding(String owner, List<IpAddress> addresses, List<HostPort> ports) {
        public Forwarding {
            addresses = List.copyOf(addresses);
            ports = List.copyOf(ports);
        }

        /** Creates the forwarding for a pod with one address. */
        public Forwarding(String owner, String address, List<HostPort> ports) {
            this(owner, List.of(IpAddress.parse(address)), ports);
        }

        public Optional<IpAddress> address(IpFamily family) {
            return addresses.stream()
                    .filter(address -> IpFamily.of(address) == family)
                    .findFirst();
        }
    }

    /**
     * @param protocol tcp, udp or sctp
     * @param hostAddress one of the node's IP addresses; empty for all of them, {@code 0.0.0.0} or {@code ::} for all of one family
     * @param hostPort 1 to 65535
     * @param podPort 1 to 65535
     */
    record HostPort(String protocol, String hostAddress, int hostPort, int podPort) {
        private static final Set<String> PROTOCOLS = Set.of("sctp", "tcp", "udp");

        public HostPort {
            if (!PROTOCOLS.contains(protocol)) {
                throw new IllegalArgumentException("protocol must be tcp, udp or sctp: " + protocol);
            }
            if (!hostAddress.isEmpty()) {
                IpAddress.parse(hostAddress);
            }
            if (hostPort < 1 || hostPort > 65_535 || podPort < 1 || podPort > 65_535) {
                throw new IllegalArgumentException("not a port: " + hostPort + " to " + podPort);
            }
        }
    }
}
