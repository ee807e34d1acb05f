package dev.troupe.node.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.troupe.node.adapter.cri.StatusResponse;
import dev.troupe.node.port.ContainerConfig;
import dev.troupe.node.port.ContainerSecurity;
import dev.troupe.node.port.IdMappings;
import dev.troupe.node.port.LinuxResources;
import dev.troupe.node.port.Mount;
import dev.troupe.node.port.NamespaceModes;
import dev.troupe.node.port.ProcessSpec;
import dev.troupe.node.port.RuntimeStatus;
import dev.troupe.node.port.SeLinuxLabel;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Compares with messages as protoc encodes them by Kubernetes' api.proto. */
class CriFieldsTest {
    private static RuntimeStatus.Features features(String hex) throws InvalidProtocolBufferException {
        return FromCri.features(StatusResponse.parseFrom(HexFormat.of().parseHex(hex)));
    }

    @Test
    void readsWhatTheRuntimeCan() throws InvalidProtocolBufferException {
        assertThat(features("")).isEqualTo(new RuntimeStatus.Features(false, false));
        // runtime_handlers { features { recursive_read_only_mounts: true user_namespaces: true } } features { … }
        assertThat(features("1a0612040801100122020801"))
                .isEqualTo(new RuntimeStatus.Features(true, true, List.of(new RuntimeStatus.Handler("", true, true))));
        // runtime_handlers { name: "runc" features { recursive_read_only_mounts: true } }
        assertThat(features("1a0a0a0472756e6312020801"))
                .as("of a handler that nobody asks for")
                .isEqualTo(new RuntimeStatus.Features(
                        false, false, List.of(new RuntimeStatus.Handler("runc", true, false))));
    }

    @Test
    void writesGroupsAndLabels() {
        SeLinuxLabel label = new SeLinuxLabel("", "", "t", "s0");
        // selinux_options { type: "t" level: "s0" } supplemental_groups_policy: Strict
        assertThat(HexFormat.of().formatHex(CriFields.ofContainer(true, label).toByteArray()))
                .isEqualTo("22071a0174220273308801" + "01");
        assertThat(CriFields.ofSandbox(false, null).toByteArray()).isEmpty();
    }

    @Test
    void writesCdiDevicesAndIdMappings() {
        ContainerConfig plain = new ContainerConfig(
                "c",
                0,
                "i",
                "i",
                new ProcessSpec(List.of(), List.of(), "", List.of(), false, false, false),
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                "",
                LinuxResources.NONE,
                ContainerSecurity.standard());
        IdMappings ids = IdMappings.of(3_000_000_000L, 65536);

        var sent = ToCri.container(plain.withCdiDevices(List.of("example.com/gpu=0"))
                .withSecurity(plain.security()
                        .withNamespaces(NamespaceModes.standard().withUserNamespace(ids)))
                .mounting(List.of(
                        Mount.readOnly(Path.of("/a"), "/b").withIdMappings(ids).of(Path.of("/c")))));

        assertThat(sent.getCDIDevices(0).getName()).isEqualTo("example.com/gpu=0");
        var users = sent.getLinux().getSecurityContext().getNamespaceOptions().getUsernsOptions();
        assertThat(Integer.toUnsignedLong(users.getUids(0).getHostId())).isEqualTo(3_000_000_000L);
        assertThat(users.getGids(0).getLength()).isEqualTo(65536);
        assertThat(sent.getMounts(0).getUidMappingsList()).isEqualTo(users.getUidsList());
        assertThat(ToCri.container(plain)
                        .getLinux()
                        .getSecurityContext()
                        .getNamespaceOptions()
                        .hasUsernsOptions())
                .isFalse();
    }
}
