package dev.troupe.service.policy.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.select.LabelSelector;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The parts of a NetworkPolicy that a node needs.
 *
 * @param key of the object
 * @param selector the pods of its namespace to which it applies
 * @param rules what it allows in each direction that it covers; an empty list allows nothing
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/network-policies/">Network Policies</a>
 */
public record Policy(ResourceKey key, LabelSelector selector, Map<Direction, List<Rule>> rules) {
    public Policy {
        rules = Map.copyOf(rules);
    }

    /**
     * What a rule allows: one of the peers at one of the ports.
     *
     * @param anyPeer whether all peers are allowed
     * @param ports empty for all ports and protocols
     */
    record Rule(boolean anyPeer, List<PolicyPeer> peers, List<PortMatch> ports) {
        Rule {
            peers = List.copyOf(peers);
            ports = List.copyOf(ports);
        }

        /** The pods in its rules. */
        List<PeerSelector> selectors() {
            List<PeerSelector> selectors = new ArrayList<>();
            for (PolicyPeer peer : peers) {
                if (peer instanceof PolicyPeer.Pods(PeerSelector selector)) {
                    selectors.add(selector);
                }
            }
            return selectors;
        }

        /** The named ports in its rules. */
        List<PortMatch.Named> names() {
            List<PortMatch.Named> names = new ArrayList<>();
            for (PortMatch port : ports) {
                if (port instanceof PortMatch.Named named) {
                    names.add(named);
                }
            }
            return names;
        }
    }

    /**
     * Reads a policy with defaults that has passed validation.
     *
     * @throws RuntimeException if no rule can express it; see {@link #closed}
     */
    public static Policy of(ResourceKey key, JsonNode object) {
        JsonNode spec = object.path("spec");
        Map<Direction, List<Rule>> rules = new EnumMap<>(Direction.class);
        directions(spec).forEach(direction -> rules.put(direction, rules(key.namespace(), direction, spec)));
        return new Policy(key, podSelector(spec), rules);
    }

    /**
     * Replaces a policy that cannot be read: it isolates the same pods, and allows nothing. If these pods are unknown too,
     * it isolates all of its namespace.
     */
    public static Policy closed(ResourceKey key, JsonNode object) {
        JsonNode spec = object.path("spec");
        Map<Direction, List<Rule>> nothing = new EnumMap<>(Direction.class);
        directions(spec).forEach(direction -> nothing.put(direction, List.of()));
        try {
            return new Policy(key, podSelector(spec), nothing);
        } catch (RuntimeException unreadable) {
            return new Policy(key, LabelSelector.everything(), nothing);
        }
    }

    /** Replaces a policy of which only the name is known: it isolates all pods of its namespace, and allows nothing. */
    public static Policy unknown(ResourceKey key) {
        return new Policy(
                key, LabelSelector.everything(), Map.of(Direction.INGRESS, List.of(), Direction.EGRESS, List.of()));
    }

    /** Returns a policy that isolates the same pods, and allows nothing. */
    public Policy closed() {
        Map<Direction, List<Rule>> nothing = new EnumMap<>(Direction.class);
        rules.keySet().forEach(direction -> nothing.put(direction, List.of()));
        return new Policy(key, selector, nothing);
    }

    private static List<Direction> directions(JsonNode spec) {
        List<String> types = Json.texts(spec.path("policyTypes"));
        return Stream.of(Direction.values())
                .filter(direction -> types.contains(direction.type))
                .toList();
    }

    private static LabelSelector podSelector(JsonNode spec) {
        JsonNode selector = spec.path("podSelector");
        return selector.isObject() ? LabelSelector.of(selector) : LabelSelector.everything();
    }

    /** The rules of one direction, none if the policy does not cover it. */
    List<Rule> rules(Direction direction) {
        return rules.getOrDefault(direction, List.of());
    }

    private static List<Rule> rules(String namespace, Direction direction, JsonNode spec) {
        List<Rule> rules = new ArrayList<>();
        for (JsonNode rule : spec.path(direction.field)) {
            JsonNode listed = rule.path(direction.peers);
            List<PolicyPeer> peers = new ArrayList<>();
            listed.forEach(peer -> peer(namespace, peer, peers));
            List<PortMatch> ports = new ArrayList<>();
            rule.path("ports").forEach(port -> ports.add(port(port)));
            rules.add(new Rule(listed.isEmpty(), peers, ports));
        }
        return List.copyOf(rules);
    }

    private static void peer(String namespace, JsonNode peer, List<PolicyPeer> into) {
        JsonNode block = peer.path("ipBlock");
        if (block.isObject()) {
            IpNetwork network = network(Json.text(block, "cidr"));
            into.add(new PolicyPeer.Block(
                    network,
                    Json.texts(block.path("except")).stream()
                            .map(Policy::network)
                            .filter(IpFamily.of(network).everything()::contains)
                            .toList()));
            return;
        }
        JsonNode pods = peer.path("podSelector");
        LabelSelector selected = pods.isObject() ? selector(pods) : LabelSelector.everything();
        JsonNode namespaces = peer.path("namespaceSelector");
        into.add(new PolicyPeer.Pods(
                namespaces.isObject()
                        ? new PeerSelector("", selector(namespaces), selected)
                        : new PeerSelector(namespace, LabelSelector.everything(), selected)));
    }

    /** Host bits, which Kubernetes accepted until 1.35, are ignored. */
    private static IpNetwork network(String cidr) {
        return IpNetwork.around(cidr).orElseThrow(() -> new IllegalArgumentException("not a network: " + cidr));
    }

    private static PortMatch port(JsonNode port) {
        String written = Json.text(port, "protocol");
        String protocol = (written.isEmpty() ? "TCP" : written).toLowerCase(Locale.ROOT);
        JsonNode number = port.path("port");
        if (number.isTextual()) {
            return new PortMatch.Named(protocol, number.asText());
        }
        if (!number.isNumber()) {
            return new PortMatch.Every(protocol);
        }
        return new PortMatch.Range(
                protocol, number.asInt(), port.path("endPort").asInt(number.asInt()));
    }

    /** Validated selectors never fail here; after a failure nothing would be selected. */
    private static LabelSelector selector(JsonNode tree) {
        try {
            return LabelSelector.of(tree);
        } catch (ApiException e) {
            return LabelSelector.nothing();
        }
    }

    /** As {@code namespace/name}. */
    public String title() {
        return key.namespace() + "/" + key.name();
    }
}
