package dev.troupe.node.plan.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.node.plan.PodWorkerState.Rejection;
import dev.troupe.node.plan.Scene;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SysctlsTest {
    private static final Sysctls ALLOWED =
            new Sysctls(List.of("net.core.somaxconn", "kernel.msg*", "net/ipv4/conf/eth0.100/*"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kernel.shm_rmid_forced           | hostNetwork |
            net/ipv4/tcp_syncookies          | hostIPC     |
            net.ipv4.tcp_notsent_lowat       | hostPID     |
            net.ipv4.tcp_slow_start_after_idle | hostPID   |
            net.core.somaxconn               | hostPID     |
            kernel.msgmax                    | hostPID     |
            net.ipv4.conf.eth0/100.rp_filter | hostPID     |
            net.ipv4.conf.eth0.100.rp_filter | hostPID     | not allowlisted
            kernel.shmmax                    | hostPID     | not allowlisted
            net.core.somaxconn2              | hostPID     | not allowlisted
            net.ipv4.tcp_syncookies          | hostNetwork | not allowed with host net enabled
            net.core.somaxconn               | hostNetwork | not allowed with host net enabled
            kernel.msgmax                    | hostIPC     | not allowed with host ipc enabled
            """)
    void allowsWhatIsListedInThePodsOwnNamespaces(String name, String shared, @Nullable String why) {
        Scene scene = new Scene("\"%s\":true,\"securityContext\":{\"sysctls\":[{\"name\":\"%s\",\"value\":\"1\"}]}"
                .formatted(shared, name));
        assertThat(ALLOWED.refusal(scene.typed().getSpec()))
                .isEqualTo(
                        why == null
                                ? null
                                : new Rejection("SysctlForbidden", "forbidden sysctl: \"" + name + "\" " + why));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "kernel.*", "vm.swappiness", "net*", "net.*.somaxconn", "net..core", ""})
    void refusesSettingsThatReachBeyondAPod(String pattern) {
        assertThatThrownBy(() -> new Sysctls(List.of(pattern)))
                .hasMessageStartingWith("allowed-unsafe-sysctls: ")
                .hasMessageContaining('"' + pattern + '"');
    }
}
