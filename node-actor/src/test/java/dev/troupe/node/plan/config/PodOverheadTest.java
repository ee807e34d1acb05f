package dev.troupe.node.plan.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.node.port.LinuxResources;
import io.fabric8.kubernetes.api.model.Pod;
import org.junit.jupiter.api.Test;

class PodOverheadTest {
    @Test
    void raisesTheLimitsThatAPodHas() {
        LinuxResources limits = CgroupPlan.pod(Json.as(Json.read("""
                {"spec": {"overhead": {"cpu": "250m", "memory": "1Mi"}, "containers": [{"name": "a",
                  "resources": {"requests": {"cpu": "250m"}, "limits": {"memory": "2Mi"}}}]}}"""), Pod.class));

        assertThat(limits.memoryLimitBytes()).isEqualTo(3 << 20);
        assertThat(limits.cpuShares()).isEqualTo(512);
        assertThat(limits.cpuQuotaMicros()).isZero();
    }
}
