package dev.troupe.vxlan.plan;

import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The address ranges that a machine uses for other purposes than its cluster. */
public record OccupiedRanges(List<Use> uses) {
    /** The private and the shared addresses (RFC 1918, 6598 and 4193). The highest come first: clouds count from the bottom. */
    private static final List<String> CANDIDATES = Stream.of(
                    downward("10.%d.0.0", 255, 0),
                    downward("172.%d.0.0", 31, 16),
                    downward("100.%d.0.0", 127, 64),
                    downward("fd%02x::", 255, 0))
            .flatMap(bases -> bases)
            .toList();

    /** @param description such as {@code the address 10.17.0.5/16 of eth0} */
    public record Use(IpNetwork network, String description) {}

    /**
     * A range of the cluster that the machine uses too.
     *
     * @param text a sentence that names both
     * @param wayOut the option of {@code init} with a free range
     */
    public record Overlap(String text, String wayOut) {}

    public OccupiedRanges {
        uses = List.copyOf(uses);
    }

    private static Stream<String> downward(String format, int from, int to) {
        return IntStream.iterate(from, number -> number >= to, number -> number - 1)
                .mapToObj(format::formatted);
    }

    /** Returns at most one overlap for each range. The free ranges that the overlaps suggest can be used together. */
    public List<Overlap> overlaps(IpRanges pods, IpRanges services) {
        List<IpNetwork> taken = new ArrayList<>(pods.networks());
        taken.addAll(services.networks());
        uses.forEach(use -> taken.add(use.network()));
        List<Overlap> all = new ArrayList<>(overlaps("pod", "--pod-network-cidr", pods, taken));
        all.addAll(overlaps("Service", "--service-cidr", services, taken));
        return all;
    }

    /** @param taken gains the free ranges that are proposed */
    private List<Overlap> overlaps(String kind, String option, IpRanges ranges, List<IpNetwork> taken) {
        List<IpNetwork> proposed = new ArrayList<>();
        for (IpNetwork range : ranges.networks()) {
            Optional<IpNetwork> free = useOf(range).isEmpty() ? Optional.of(range) : freeLike(range, taken);
            free.ifPresent(proposed::add);
            free.ifPresent(taken::add);
        }
        String wayOut = proposed.size() == ranges.networks().size()
                ? "choose a free range, such as " + option + '=' + new IpRanges(proposed)
                : "no private range of this size is free, so choose a smaller one with " + option;
        List<Overlap> overlaps = new ArrayList<>();
        for (IpNetwork range : ranges.networks()) {
            useOf(range)
                    .ifPresent(use -> overlaps.add(
                            new Overlap("the " + kind + " range " + range + " overlaps " + use.description(), wayOut)));
        }
        return overlaps;
    }

    private Optional<Use> useOf(IpNetwork range) {
        return uses.stream().filter(use -> use.network().overlaps(range)).findFirst();
    }

    private static Optional<IpNetwork> freeLike(IpNetwork range, List<IpNetwork> taken) {
        return CANDIDATES.stream()
                .flatMap(base -> IpNetwork.read(base + '/' + range.prefixLength()).stream())
                .filter(candidate -> candidate.base().isV4() == range.base().isV4())
                .filter(candidate -> taken.stream().noneMatch(candidate::overlaps))
                .findFirst();
    }
}
