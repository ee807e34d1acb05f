package dev.troupe.proxy.control;

import java.util.List;
import java.util.Map;

/**
 * What the proxy serves.
 *
 * @param settled whether it has read its routes and opened its ports; until then the other fields are incomplete
 * @param ingressPorts the open ones, such as {@code http=80,https=443}
 * @param gatewayPorts the claims of the open ones, separated by commas
 * @param refused the ports that it cannot open
 * @param badCertificates why a Secret of an Ingress cannot be used, by {@code namespace/name}
 */
public record ProxyStatus(
        boolean settled,
        String ingressPorts,
        String gatewayPorts,
        List<Refused> refused,
        Map<String, String> badCertificates) {
    public static final ProxyStatus UNKNOWN = new ProxyStatus(false, "", "", List.of(), Map.of());
    public static final ProxyStatus CLOSED = new ProxyStatus(true, "", "", List.of(), Map.of());

    /** @param part {@code Ingress} or {@code Gateway} */
    public record Refused(String part, String address, int port, String cause) {}
}
