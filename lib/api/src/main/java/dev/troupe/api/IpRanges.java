package dev.troupe.api;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The address ranges of pods or Services: one, or one of each family. The first is the primary one.
 *
 * @param networks the ranges, in the order that the user gave
 */
public record IpRanges(List<IpNetwork> networks) {

    public IpRanges {
        networks = List.copyOf(networks);
        if (networks.isEmpty() || networks.stream().map(IpFamily::of).distinct().count() < networks.size()) {
            throw new IllegalArgumentException(networks + ": must be one range, or one for IPv4 and one for IPv6");
        }
    }

    /**
     * Reads ranges as kubeadm's options have them: {@code 10.17.0.0/16,fd17::/56}.
     *
     * @throws IllegalArgumentException if a part is no range, or two are of one family
     */
    public static IpRanges parse(String text) {
        return new IpRanges(Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .map(IpNetwork::parse)
                .toList());
    }

    public IpNetwork primary() {
        return networks.getFirst();
    }

    /** Returns the families, the primary one first. */
    public List<IpFamily> families() {
        return networks.stream().map(IpFamily::of).toList();
    }

    public Optional<IpNetwork> of(IpFamily family) {
        return networks.stream().filter(n -> IpFamily.of(n) == family).findFirst();
    }

    /** Returns the text that {@link #parse} reads. */
    @Override
    public String toString() {
        return networks.stream().map(IpNetwork::toString).collect(Collectors.joining(","));
    }
}
