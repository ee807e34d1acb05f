package dev.troupe.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.IpAddress;
import dev.troupe.protocol.network.PeerMachine;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DnsFailoverScriptTest {
    private static IpAddress address(int node) {
        return IpAddress.parse("10.17." + node + ".0");
    }

    private static List<IpAddress> neighbours(int node, int nodes) {
        return new DnsFailoverScript(IpAddress.parse("10.96.0.10"), "overlay0", address(node))
                .neighbours(IntStream.range(0, nodes)
                        .filter(other -> other != node)
                        .mapToObj(other -> new PeerMachine("node-" + other, address(other), address(other)))
                        .toList());
    }

    @Test
    void theNeighboursAreTheNearestInTheRing() {
        assertThat(neighbours(0, 1)).isEmpty();
        assertThat(neighbours(1, 3)).containsExactly(address(2), address(0));
        assertThat(neighbours(10, 12)).containsExactly(address(11), address(0), address(8), address(9));
    }

    /** A node uses only neighbours that send heartbeats to it. */
    @Test
    void eachNodeIsANeighbourOfItsNeighbours() {
        for (int nodes = 2; nodes < 10; nodes++) {
            for (int one = 0; one < nodes; one++) {
                for (int other = 0; other < nodes; other++) {
                    assertThat(neighbours(one, nodes).contains(address(other)))
                            .isEqualTo(neighbours(other, nodes).contains(address(one)));
                }
            }
        }
    }
}
