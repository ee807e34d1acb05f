package dev.troupe.service.policy.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ContainerPortView;
import dev.troupe.api.view.ContainerView;
import dev.troupe.api.view.PodSpecView;
import dev.troupe.api.view.PodView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.plan.ServicePort;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A pod with a network of its own, as policies see it.
 *
 * @param key of the object
 * @param labels by which policies select it
 * @param addresses at most one of each family; empty while it has none
 * @param local whether it is on this node
 * @param ports the named ports of its containers
 */
public record PolicyPod(
        ResourceKey key, Map<String, String> labels, List<IpAddress> addresses, boolean local, List<NamedPort> ports) {
    private static final int DNS_PORT = 53;

    public PolicyPod {
        addresses = List.copyOf(addresses);
        labels = Map.copyOf(labels);
        ports = List.copyOf(ports);
    }

    /**
     * @param protocol tcp, udp or sctp
     * @param number 1 to 65535
     */
    public record NamedPort(String protocol, String name, int number) {
        public NamedPort {
            ServicePort.requireProtocol(protocol);
            ServicePort.requirePort(number);
        }
    }

    /**
     * The DNS server, which is not a pod here but part of each node. Policies select it as in clusters where it is a
     * pod: by the labels of CoreDNS's pods.
     */
    static PolicyPod dns(IpAddress address) {
        return new PolicyPod(
                new ResourceKey(Resources.PODS, "kube-system", "(dns)"),
                Map.of("k8s-app", "kube-dns"),
                List.of(address),
                false,
                List.of(new NamedPort("udp", "dns", DNS_PORT), new NamedPort("tcp", "dns-tcp", DNS_PORT)));
    }

    /**
     * Reads a pod; empty if policies do not affect it: it has ended, or uses its node's network, or has no node yet.
     *
     * @throws IllegalArgumentException if one of its addresses is invalid
     * @param node this node's name
     * @param admitted the addresses that its node has reported; empty to use those of its status
     */
    public static Optional<PolicyPod> of(StoredObject object, String node, List<String> admitted) {
        String on = object.header().nodeName();
        if (on.isEmpty()) {
            return Optional.empty();
        }
        PodView pod = object.asPod();
        if (pod.spec().hostNetwork() || pod.status().isFinished()) {
            return Optional.empty();
        }
        Stream<String> told = admitted.isEmpty()
                ? Stream.concat(Stream.of(pod.status().podIP()), pod.status().podIPs().stream())
                : admitted.stream();
        return Optional.of(new PolicyPod(
                object.key(),
                object.header().labels(),
                told.filter(address -> !address.isEmpty())
                        .map(IpAddress::parse)
                        .distinct()
                        .toList(),
                on.equals(node),
                ports(pod.spec())));
    }

    private static List<NamedPort> ports(PodSpecView spec) {
        List<NamedPort> ports = new ArrayList<>();
        for (ContainerView container : spec.allContainers()) {
            for (ContainerPortView port : container.ports()) {
                if (!port.name().isEmpty()) {
                    named(port).ifPresent(ports::add);
                }
            }
        }
        return ports;
    }

    /** Empty for an invalid port: no rule can express it. */
    private static Optional<NamedPort> named(ContainerPortView port) {
        try {
            return Optional.of(
                    new NamedPort(port.protocol().toLowerCase(Locale.ROOT), port.name(), port.containerPort()));
        } catch (IllegalArgumentException none) {
            return Optional.empty();
        }
    }
}
