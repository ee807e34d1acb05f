package dev.troupe.cli.preflight;

import com.typesafe.config.Config;
import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import dev.troupe.cli.preflight.Check.Severity;
import dev.troupe.controllermanager.ServiceNetworkConfig;
import dev.troupe.nodeprocess.network.OtherNetworks;
import dev.troupe.vxlan.adapter.MachineNetwork;
import dev.troupe.vxlan.plan.OccupiedRanges.Overlap;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the ranges of pods and Services with the other networks of this machine.
 *
 * @param node the settings of the node
 */
public record RangeChecks(Config node, IpRanges pods, IpRanges services) {
    private static final String NAME = "NetworkRanges";

    /** For a new cluster, which can still choose other ranges. */
    public Check refusal() {
        return new Check(NAME, Severity.ERROR, HostProbe.NONE, _ -> problems(RangeChecks::withWayOut));
    }

    /** For a cluster that has its ranges already. */
    public List<String> warnings() {
        return problems(overlap -> overlap.text() + ". The cluster's ranges cannot change, so this node may confuse"
                + " the two; remove that network from this machine if you can");
    }

    /** The {@link #warnings} as a check. */
    public Check warning() {
        return new Check(NAME, Severity.WARNING, HostProbe.NONE, _ -> warnings());
    }

    /**
     * Refuses ranges in the network of the node's own address. No node starts with them, so this check cannot be ignored.
     *
     * @throws IllegalArgumentException with all overlaps
     */
    public void requireOutsideOfNodeNetwork() {
        List<IpNetwork> own = MachineNetwork.networksOfNode(node.getString("troupe.machine.address"));
        boolean overlaps = Stream.concat(pods.networks().stream(), services.networks().stream())
                .anyMatch(range -> own.stream().anyMatch(range::overlaps));
        List<String> problems = overlaps ? problems(RangeChecks::withWayOut) : List.of();
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", problems));
        }
    }

    private static String withWayOut(Overlap overlap) {
        return overlap.text() + "; " + overlap.wayOut();
    }

    private List<String> problems(Function<Overlap, String> sentence) {
        try {
            IpAddress dns = ServiceNetworkConfig.dnsAddress(services);
            return new OtherNetworks(node, dns)
                    .read().overlaps(pods, services).stream().map(sentence).toList();
        } catch (IOException e) {
            return List.of("cannot compare the cluster's ranges with this machine's networks: " + Failures.text(e));
        }
    }
}
