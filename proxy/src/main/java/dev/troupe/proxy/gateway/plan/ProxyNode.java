package dev.troupe.proxy.gateway.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.protocol.object.StoredObject;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A node, as far as Gateways are concerned.
 *
 * @param addresses at most one of each family
 * @param claims see {@link ProxyPorts#OPEN}; none while it is not ready
 */
public record ProxyNode(String name, Map<IpFamily, String> addresses, Set<String> claims) {

    public static ProxyNode of(StoredObject node) {
        Map<IpFamily, String> addresses = new TreeMap<>();
        for (String text : node.asNode().status().internalIPs()) {
            IpAddress.read(text).ifPresent(address -> addresses.putIfAbsent(IpFamily.of(address), address.toString()));
        }
        String open = node.asNode().status().isReady() ? node.metadata().annotation(ProxyPorts.OPEN) : "";
        return new ProxyNode(node.key().name(), addresses, Set.copyOf(Arrays.asList(open.split(",", -1))));
    }

    boolean serves(String claim) {
        return claims.contains(claim);
    }
}
