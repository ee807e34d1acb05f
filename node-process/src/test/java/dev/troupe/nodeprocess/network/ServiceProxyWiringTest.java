package dev.troupe.nodeprocess.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.api.IpAddress;
import dev.troupe.service.plan.MachineAccess;
import org.junit.jupiter.api.Test;

final class ServiceProxyWiringTest {
    private static MachineAccess access(String settings) {
        return ServiceProxyWiring.machineAccess(
                ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()));
    }

    @Test
    void machinesKeepSshAndThePortsOfTroupe() {
        MachineAccess access = access("""
            troupe { cluster.shared-address = 192.0.2.90, api.port = 8443, node-access.port = 10250 }
            pekko.remote.artery.canonical.port = 25520
            """);

        assertThat(access.tcpPorts()).containsExactlyInAnyOrder(22, 8443, 10250, 25520, 25521);
        assertThat(access.udpPorts()).containsExactlyInAnyOrder(4789, 51820);
        assertThat(access.own()).containsExactly(IpAddress.parse("192.0.2.90"));
    }

    @Test
    void sshMayHaveAnotherPort() {
        assertThat(access("troupe.services.machine-ports = [2222]").tcpPorts())
                .contains(2222)
                .doesNotContain(22);
        assertThatThrownBy(() -> access("troupe.services.machine-ports = [70000]"))
                .hasMessage("troupe.services.machine-ports must be ports from 1 to 65535: [70000]");
    }
}
