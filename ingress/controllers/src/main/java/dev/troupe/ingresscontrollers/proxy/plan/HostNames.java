package dev.troupe.ingresscontrollers.proxy.plan;

import java.util.HashSet;
import java.util.Set;

/** Hosts of Ingresses or routes: exact ones, wildcards, and "" for every host. */
final class HostNames {
    private final Set<String> names = new HashSet<>();

    /** For each name, all wildcards that cover it. */
    private final Set<String> wider = new HashSet<>();

    void addAll(Set<String> hosts) {
        names.addAll(hosts);
        hosts.forEach(host -> wider.addAll(covering(host)));
    }

    /** Whether a request could be for this host and for one of these. In doubt, a wildcard stands for several labels. */
    boolean overlaps(String host) {
        return wider.contains(host) || covering(host).stream().anyMatch(names::contains);
    }

    private static Set<String> covering(String host) {
        Set<String> all = new HashSet<>(Set.of(""));
        all.add(host);
        for (int dot = host.indexOf('.'); dot >= 0; dot = host.indexOf('.', dot + 1)) {
            all.add('*' + host.substring(dot));
        }
        return all;
    }
}
