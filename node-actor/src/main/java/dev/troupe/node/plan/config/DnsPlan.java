package dev.troupe.node.plan.config;

import dev.troupe.host.network.ResolvConf;
import dev.troupe.node.plan.NodeContext;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.port.DnsConfig;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodDNSConfig;
import io.fabric8.kubernetes.api.model.PodDNSConfigOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Builds a pod's resolv.conf from its dnsPolicy and dnsConfig. */
public final class DnsPlan {
    /** The resolver ignores further servers. */
    private static final int MAX_SERVERS = 3;

    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}+");

    private DnsPlan() {}

    static DnsConfig of(Pod pod, NodeContext node) {
        String policy = pod.getSpec().getDnsPolicy() == null
                ? "ClusterFirst"
                : pod.getSpec().getDnsPolicy();
        boolean hostNetwork = Pods.isTrue(pod.getSpec().getHostNetwork());
        boolean cluster = policy.equals("ClusterFirstWithHostNet") || (policy.equals("ClusterFirst") && !hostNetwork);
        DnsConfig base;
        if (policy.equals("None")) {
            base = new DnsConfig(List.of(), List.of(), List.of());
        } else if (cluster && !node.clusterDns().isEmpty()) {
            base = clusterFirst(pod, node);
        } else {
            base = node.hostDns();
        }
        PodDNSConfig extra = pod.getSpec().getDnsConfig();
        return extra == null ? base : merge(base, extra);
    }

    private static DnsConfig clusterFirst(Pod pod, NodeContext node) {
        String domain = node.clusterDomain();
        List<String> searches =
                new ArrayList<>(List.of(pod.getMetadata().getNamespace() + ".svc." + domain, "svc." + domain, domain));
        searches.addAll(node.hostDns().searches());
        return new DnsConfig(node.clusterDns(), searches, List.of("ndots:5"));
    }

    private static DnsConfig merge(DnsConfig base, PodDNSConfig extra) {
        Set<String> servers = new LinkedHashSet<>(base.servers());
        servers.addAll(extra.getNameservers());
        Set<String> searches = new LinkedHashSet<>(base.searches());
        searches.addAll(extra.getSearches());
        Map<String, String> options = new LinkedHashMap<>();
        base.options().forEach(option -> options.put(optionName(option), option));
        for (PodDNSConfigOption option : extra.getOptions()) {
            String value = option.getValue() == null || option.getValue().isEmpty() ? "" : ":" + option.getValue();
            // Kubernetes allows any text here; a line break would add another directive.
            String text = CONTROL.matcher(option.getName() + value).replaceAll(" ");
            options.put(option.getName(), text);
        }
        return new DnsConfig(
                servers.stream().limit(MAX_SERVERS).toList(), List.copyOf(searches), List.copyOf(options.values()));
    }

    private static String optionName(String option) {
        int colon = option.indexOf(':');
        return colon < 0 ? option : option.substring(0, colon);
    }

    /**
     * The DNS configuration of pods that use their node's.
     *
     * @param host the settings in the node's resolv.conf that work outside the node too
     * @param defaultDns replaces the servers of {@code host}, unless it is empty
     * @param clusterDns used if there are no other servers
     */
    public static DnsConfig ofNode(ResolvConf host, List<String> defaultDns, List<String> clusterDns) {
        List<String> servers = defaultDns.isEmpty() ? host.servers() : defaultDns;
        return new DnsConfig(servers.isEmpty() ? clusterDns : servers, host.searches(), host.options());
    }
}
