package dev.troupe.host.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class UnusedPortsTest {
    @Test
    void avoidsNodePortsAndThoseThatTheKernelGivesAway() throws IOException {
        for (int i = 0; i < 200; i++) {
            assertThat(UnusedPorts.choose()).isBetween(61_000, 65_535);
            assertThat(UnusedPorts.chooseAmongMany()).isBetween(1024, 19_999);
        }
    }

    @Test
    void aPortWithAServerIsNotFree() throws IOException {
        int port = UnusedPorts.choose();
        try (ServerSocket server = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            assertThat(UnusedPorts.isFree(server.getLocalPort())).isFalse();
        }
    }
}
