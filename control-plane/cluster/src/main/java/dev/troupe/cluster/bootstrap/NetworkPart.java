package dev.troupe.cluster.bootstrap;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** A part of Troupe's network that a cluster can leave to another program. */
public enum NetworkPart {
    /** The pods' bridge and addresses, and the overlay between nodes. */
    POD_NETWORK,
    SERVICE_PROXY,
    DNS,
    NETWORK_POLICY,
    LOAD_BALANCER,
    INGRESS,
    HOST_PORTS,
    MASQUERADE;

    /** The setting with the names of the parts that are switched off. */
    public static final String SETTING = "troupe.joining.disabled";

    /** Returns its name in settings and options, such as {@code service-proxy}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @throws IllegalArgumentException if no part has this name */
    public static NetworkPart parse(String text) {
        return Arrays.stream(values())
                .filter(part -> part.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the network has no part \"" + text
                        + "\" that can be switched off; its parts are "
                        + Arrays.stream(values()).map(NetworkPart::text).collect(Collectors.joining(", "))));
    }

    /** @throws IllegalArgumentException if a name is unknown */
    public static Set<NetworkPart> parseAll(Collection<String> names) {
        Set<NetworkPart> parts = EnumSet.noneOf(NetworkPart.class);
        names.forEach(name -> parts.add(parse(name)));
        return Collections.unmodifiableSet(parts);
    }
}
