package dev.troupe.service.policy.plan;

import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.WorkLimit;
import dev.troupe.service.plan.NftFamily;
import dev.troupe.service.policy.plan.Policy.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of a policy in nft's language: each accepts some packets, and none drops any. */
final class PolicyRules {
    /** The kernel takes only 128 expressions in a rule, so more networks than this become a set. */
    private static final int MAX_COMPARISONS = 16;

    private PolicyRules() {}

    /** The rules of the policy's chain for one direction. */
    static List<String> of(IpFamily family, Policy policy, Direction direction) {
        LinkedHashSet<String> lines = new LinkedHashSet<>();
        for (Rule rule : policy.rules(direction)) {
            List<String> ports = ports(family, rule);
            for (String peer : peers(family, rule, direction)) {
                for (String port : ports) {
                    String line = peer + port + "accept";
                    WorkLimit.keep(line);
                    lines.add(line);
                }
            }
        }
        return List.copyOf(lines);
    }

    private static List<String> peers(IpFamily family, Rule rule, Direction direction) {
        if (rule.anyPeer()) {
            return List.of("");
        }
        String address = NftFamily.of(family).ip() + " " + direction.peerAddress;
        List<String> matches = new ArrayList<>();
        for (PolicyPeer peer : rule.peers()) {
            if (peer instanceof PolicyPeer.Block block && IpFamily.of(block.network()) != family) {
                continue;
            }
            matches.add(
                    switch (peer) {
                        case PolicyPeer.Pods(PeerSelector selector) -> address + " @" + PeerSets.name(selector) + " ";
                        case PolicyPeer.Block(IpNetwork network, List<IpNetwork> except) -> {
                            StringBuilder match = new StringBuilder();
                            if (!network.equals(family.everything())) {
                                match.append(address)
                                        .append(' ')
                                        .append(network)
                                        .append(' ');
                            }
                            match.append(exceptions(address, except));
                            yield match.toString();
                        }
                    });
        }
        return matches;
    }

    private static String exceptions(String address, List<IpNetwork> networks) {
        Stream<String> texts = networks.stream().map(IpNetwork::toString);
        return networks.size() > MAX_COMPARISONS
                ? texts.collect(Collectors.joining(", ", address + " != { ", " } "))
                : texts.map(network -> address + " != " + network + " ").collect(Collectors.joining());
    }

    private static List<String> ports(IpFamily family, Rule rule) {
        if (rule.ports().isEmpty()) {
            return List.of("");
        }
        List<String> matches = new ArrayList<>();
        Map<String, List<PortMatch.Range>> ranges = new TreeMap<>();
        for (PortMatch port : rule.ports()) {
            switch (port) {
                case PortMatch.Every every -> matches.add("meta l4proto " + every.protocol() + " ");
                case PortMatch.Named named ->
                    matches.add(
                            NftFamily.of(family).fill("$ip daddr . $protocol . th dport @%s ", PortSets.name(named)));
                case PortMatch.Range range ->
                    ranges.computeIfAbsent(range.protocol(), protocol -> new ArrayList<>())
                            .add(range);
            }
        }
        ranges.forEach((protocol, list) -> matches.add(protocol + " dport { " + joined(list) + " } "));
        return matches;
    }

    /** Without overlaps, which nft would reject. */
    private static String joined(List<PortMatch.Range> ranges) {
        List<String> texts = new ArrayList<>();
        int first = 0;
        int last = -1;
        List<PortMatch.Range> sorted = ranges.stream()
                .sorted(Comparator.comparingInt(PortMatch.Range::first))
                .toList();
        for (PortMatch.Range range : sorted) {
            if (last >= first && range.first() <= last + 1) {
                last = Math.max(last, range.last());
            } else {
                add(first, last, texts);
                first = range.first();
                last = range.last();
            }
        }
        add(first, last, texts);
        return String.join(", ", texts);
    }

    private static void add(int first, int last, List<String> texts) {
        if (last > first) {
            texts.add(first + "-" + last);
        } else if (last == first) {
            texts.add(Integer.toString(first));
        }
    }
}
