package dev.troupe.cli.join;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.protocol.join.NodeCredentials.Overlay;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class UdpPortCheckTest {
    private static Config machine(int wireGuardPort) {
        return ConfigFactory.parseString("""
                troupe.machine {name = m1, runtime = containerd, network-name = test}
                troupe.wireguard.port = %d
                """.formatted(wireGuardPort)).withFallback(ConfigFactory.load());
    }

    /** Prints a port, and holds it until its input ends. */
    static final class Holder {
        public static void main(String... none) throws IOException {
            try (DatagramSocket socket = new DatagramSocket(0)) {
                System.out.println(socket.getLocalPort());
                System.in.readAllBytes();
            }
        }
    }

    @Test
    void aTakenPortOfVxlanMattersOnlyWithTroupesPodNetwork() throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process holder =
                new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), Holder.class.getName()).start();
        try {
            int port = Integer.parseInt(holder.inputReader().readLine());

            UdpPortCheck.require(machine(1), new Overlay(1, port, List.of("pod-network")), false);
            assertThatThrownBy(() -> UdpPortCheck.require(machine(1), new Overlay(1, port), false))
                    .hasMessageStartingWith("node m1 cannot run the pod network: UDP port " + port
                            + " is in use by java (pid " + holder.pid());
        } finally {
            holder.destroy();
        }
    }

    @Test
    void aTakenPortOfWireGuardMattersOnlyWithEncryption() throws IOException {
        try (DatagramSocket vpn = new DatagramSocket(0);
                DatagramSocket own = new DatagramSocket(0)) {
            Overlay overlay = new Overlay(1, own.getLocalPort());
            Config machine = machine(vpn.getLocalPort());

            UdpPortCheck.require(machine, overlay, false);
            assertThatThrownBy(() -> UdpPortCheck.require(machine, overlay, true))
                    .hasMessageStartingWith("node m1 cannot encrypt the network: UDP port " + vpn.getLocalPort()
                            + " is in use by java");
        }
    }
}
