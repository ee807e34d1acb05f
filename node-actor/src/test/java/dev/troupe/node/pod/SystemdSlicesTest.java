package dev.troupe.node.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.plan.config.CgroupNames;
import dev.troupe.node.plan.config.CgroupPlan;
import dev.troupe.node.port.LinuxResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdSlicesTest {
    private static final String ROOT = CgroupNames.child(CgroupNames.asSlice("/troupe"), "node-1");
    private static final String POD = CgroupPlan.podCgroup("Burstable", "a-b", ROOT);
    private static final String UNIT = "troupe-node_1-burstable-poda_b.slice";

    private final List<String> commands = new ArrayList<>();

    private SystemdSlices slices(Path run) {
        return new SystemdSlices(run, command -> commands.add(String.join(" ", command)));
    }

    @Test
    void namesGroupsAsEachDriverAndRuntimeDoes() {
        assertThat(POD).isEqualTo("/troupe.slice/troupe-node_1.slice/troupe-node_1-burstable.slice/" + UNIT);
        assertThat(CgroupPlan.podCgroup("Guaranteed", "a-b", ROOT)).isEqualTo(ROOT + "/troupe-node_1-poda_b.slice");
        assertThat(CgroupNames.container(POD, "cri-o://1f")).isEqualTo(POD + "/crio-1f.scope");
        assertThat(CgroupNames.container(POD, "containerd://1f")).isEqualTo(POD + "/cri-containerd-1f.scope");
        assertThat(CgroupNames.container("/t/poda", "cri-o://1f")).isEqualTo("/t/poda/crio-1f");
        assertThat(CgroupNames.container("/t/poda", "containerd://1f")).isEqualTo("/t/poda/1f");
    }

    @Test
    void startsAndLimitsASliceThatAShutdownLeavesToTheNode(@TempDir Path run) throws IOException {
        slices(run).limit(POD, LinuxResources.of(1024, 12_500, 100_000, 0, 0), 4096, true);

        assertThat(commands)
                .containsExactly(
                        "systemctl start " + UNIT,
                        "systemctl set-property --runtime " + UNIT
                                + " CPUWeight=39 CPUQuota=13% MemoryMax=infinity TasksMax=4096");
        assertThat(run.resolve("system/troupe-.slice.d/troupe.conf")).content().contains("DefaultDependencies=no");
        assertThat(run.resolve("system/troupe.slice.d/troupe.conf")).exists();
    }

    @Test
    void removesOnlyItsOwnSlices(@TempDir Path run) throws IOException {
        for (String unit : List.of(UNIT, "troupe-node_1.slice", "troupe-node_10.slice")) {
            Files.createDirectories(run.resolve("system.control").resolve(unit + ".d"));
        }

        slices(run).remove(CgroupPlan.podCgroup("BestEffort", "a-b", ROOT));
        slices(run).removeTree(ROOT);

        assertThat(commands).containsExactly("systemctl stop troupe-node_1.slice");
        assertThat(run.resolve("system.control").toFile().list()).containsExactly("troupe-node_10.slice.d");
    }

    @Test
    void leavesOtherGroupsAlone(@TempDir Path run) throws IOException {
        slices(run).limitMemory("/troupe/node-1", 1);
        slices(run).removeTree("/troupe/node-1");

        assertThat(commands).isEmpty();
        assertThat(run).isEmptyDirectory();
    }
}
