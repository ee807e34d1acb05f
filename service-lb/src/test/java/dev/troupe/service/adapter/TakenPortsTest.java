package dev.troupe.service.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.IpFamily;
import dev.troupe.service.adapter.PortHolders.Port;
import dev.troupe.service.adapter.PortHolders.Protocol;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TakenPortsTest {
    private static final String ADDRESS = "127.0.0.9";
    private final TakenPorts taken = new TakenPorts();

    private static String self() throws IOException {
        long pid = ProcessHandle.current().pid();
        return "java (pid " + pid + ")";
    }

    @Test
    void namesWhoHasAPortOnTheAddressOrOnAll() throws IOException {
        try (ServerSocket everywhere = new ServerSocket(0);
                DatagramSocket here = new DatagramSocket(new InetSocketAddress(ADDRESS, 0))) {
            assertThat(PortHolders.of(new Port(Protocol.TCP, ADDRESS, everywhere.getLocalPort())))
                    .isEqualTo(self());
            assertThat(PortHolders.of(new Port(Protocol.UDP, ADDRESS, here.getLocalPort())))
                    .isEqualTo(self());
            assertThat(PortHolders.of(new Port(Protocol.UDP, "127.0.0.10", here.getLocalPort())))
                    .as("another address")
                    .isEmpty();
        }
    }

    @Test
    void tellsWhoWaitsUntilItNeedNot() throws IOException {
        try (ServerSocket other = new ServerSocket(0)) {
            Port port = new Port(Protocol.TCP, ADDRESS, other.getLocalPort());
            taken.missing("Ingress", port, new BindException("Address already in use"));
            assertThat(taken.told())
                    .isEqualTo(
                            "Ingress waits for " + ADDRESS + ':' + port.number() + "/tcp, which is used by " + self());
            taken.settled("Ingress", port);
            assertThat(taken.told()).isEmpty();
        }
    }

    @Test
    void healthIsToldOnTheNodesAddressWhereOthersHaveThePortElsewhere() throws IOException {
        try (ServerSocket elsewhere = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.10"));
                ServiceHealthServer health = new ServiceHealthServer(ADDRESS, taken)) {
            int port = elsewhere.getLocalPort();
            assertThat(health.update("default/web", port, Map.of(IpFamily.V4, 1)))
                    .isTrue();
            HttpURLConnection asked = (HttpURLConnection)
                    URI.create("http://" + ADDRESS + ':' + port + '/').toURL().openConnection();
            assertThat(asked.getResponseCode()).isEqualTo(200);
        }
    }

    @Test
    void healthWaitsForThePortOfAnotherProgram() throws IOException {
        try (ServiceHealthServer health = new ServiceHealthServer(ADDRESS, taken)) {
            ServerSocket other = new ServerSocket(0);
            int port = other.getLocalPort();
            try (other) {
                assertThat(health.update("default/web", port, Map.of(IpFamily.V4, 1)))
                        .isFalse();
                assertThat(taken.told()).startsWith("the health of Service default/web waits for " + ADDRESS);
            }
            // A test that runs at the same time may get the port first, for a moment.
            await().until(() -> health.update("default/web", port, Map.of(IpFamily.V4, 1)));
            assertThat(taken.told()).isEmpty();
        }
    }
}
