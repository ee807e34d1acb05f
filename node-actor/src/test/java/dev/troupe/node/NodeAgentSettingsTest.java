package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.node.plan.assign.CpuSettings;
import dev.troupe.node.plan.config.Confinement;
import dev.troupe.node.plan.config.PodPaths;
import dev.troupe.node.plan.config.Swap;
import dev.troupe.node.plan.eviction.DiskThresholds;
import dev.troupe.node.plan.eviction.DiskThresholds.Least;
import dev.troupe.node.plan.eviction.SoftEviction;
import dev.troupe.node.plan.eviction.StorageSettings;
import dev.troupe.node.plan.image.ImageGarbage;
import dev.troupe.node.plan.image.ImageVerification;
import dev.troupe.node.plan.node.NodeRegistrationSpec;
import dev.troupe.node.plan.node.NodeTaint;
import dev.troupe.node.plan.node.ShutdownSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeAgentSettingsTest {
    private static NodeAgentSettings settings(String text) {
        Config config = ConfigFactory.parseString(text).withFallback(ConfigFactory.load());
        return NodeAgentSettings.of(config.getConfig("troupe.node"));
    }

    @Test
    void pinsDefaults() {
        assertThat(settings("troupe.node { name = n, addresses = [192.0.2.1] }"))
                .isEqualTo(new NodeAgentSettings(
                        "n",
                        List.of("192.0.2.1"),
                        List.of(),
                        0,
                        Map.of(),
                        new NodeRegistrationSpec(List.of(), "", Map.of()),
                        new PodPaths(Path.of("/var/lib/troupe/node"), Path.of("/var/log/troupe/pods")),
                        10 << 20,
                        5,
                        "/troupe/n",
                        Path.of("/sys/fs/cgroup"),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        "cluster.local",
                        Path.of("/etc/resolv.conf"),
                        Path.of("/etc/hosts"),
                        110,
                        0,
                        0,
                        0,
                        0,
                        0,
                        new CpuSettings(false, Set.of(), 0),
                        new Confinement(true, true, 4096),
                        Duration.ofSeconds(10),
                        new StorageSettings(
                                new ImageGarbage.Policy(85, 80, Duration.ofMinutes(2), Duration.ZERO),
                                new DiskThresholds(
                                        new Least(0.1, 0), new Least(0.05, 0), new Least(0.15, 0), new Least(0.05, 0)),
                                new Least(0, 100 << 20),
                                new Least(0, 0),
                                50,
                                Duration.ofMinutes(5),
                                SoftEviction.NONE,
                                false),
                        Swap.Behavior.NO_SWAP,
                        Optional.empty(),
                        new ImageVerification(ImageVerification.Policy.NEVER_VERIFY_PRELOADED_IMAGES, List.of()),
                        5,
                        new ShutdownSettings(Duration.ofSeconds(90), Duration.ofSeconds(30))));
    }

    @Test
    void refusesMoreTimeForCriticalPodsThanForAll() {
        assertThatThrownBy(() -> settings("troupe.node.shutdown-grace-period = 10 s"))
                .hasMessageContaining("shutdown-grace-period-critical-pods is 30 s");
    }

    @Test
    void readsNames() {
        NodeAgentSettings settings = settings(
                "troupe.node { name = n, addresses = [192.0.2.1], endpoint-port = 10250, roles = [worker], labels {"
                        + " \"disk\" = ssd }, annotations { \"a/b\" = c }, pod-cidr = 10.17.1.0/24, taints ="
                        + " [\"a=b:NoSchedule\", \"c:NoExecute\"], cluster-dns = [10.96.0.10], capacity { cpu = 1500m,"
                        + " memory = 1Gi }, reserved { cpu = \"0.5\", memory = 1Mi, ephemeral-storage = 1Ki }, cgroup-root"
                        + " = \"\", log-max-size = 1 KiB, log-max-files = 2, seccomp-default = false, apparmor-default ="
                        + " false, pod-pids-limit = 100, single-process-oom-kill = true, relist-interval = 1 s }");
        assertThat(settings.endpointPort()).isEqualTo(10_250);
        assertThat(settings.labels()).isEqualTo(Map.of("disk", "ssd", "node-role.kubernetes.io/worker", ""));
        assertThat(settings.registration().podCidr()).isEqualTo("10.17.1.0/24");
        assertThat(settings.registration().annotations()).isEqualTo(Map.of("a/b", "c"));
        assertThat(settings.registration().taints())
                .containsExactly(new NodeTaint("a", "b", "NoSchedule"), new NodeTaint("c", "", "NoExecute"));
        assertThat(settings.milliCpu()).isEqualTo(1500);
        assertThat(settings.memoryBytes()).isEqualTo(1 << 30);
        assertThat(settings.reservedMilliCpu()).isEqualTo(500);
        assertThat(settings.reservedMemoryBytes()).isEqualTo(1 << 20);
        assertThat(settings.reservedDiskBytes()).isEqualTo(1024);
        assertThat(settings.clusterDns()).containsExactly("10.96.0.10");
        assertThat(settings.cgroupRoot()).isEmpty();
        assertThat(settings.logMaxBytes()).isEqualTo(1024);
        assertThat(settings.confinement()).isEqualTo(new Confinement(false, false, 100));
        assertThat(settings.singleProcessOomKill()).contains(true);
    }

    @Test
    void takesTheHostsNameAndAddress() {
        NodeAgentSettings settings = settings("");
        assertThat(settings.name()).isNotEmpty();
        assertThat(settings.addresses()).hasSize(1);
    }

    @Test
    void showsAllowedSysctlsAsAKubeletDoes() {
        NodeAgentSettings settings = settings("troupe.node.allowed-unsafe-sysctls = [\"kernel.msg*\"]");
        assertThat(KubeletConfiguration.of(settings).at("/kubeletconfig/allowedUnsafeSysctls"))
                .hasToString("[\"kernel.msg*\"]");
    }
}
