package dev.troupe.node.plan.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.node.plan.eviction.OomVictims;
import dev.troupe.node.port.LinuxResources;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwapTest {
    private static final long GIB = 1L << 30;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LimitedSwap | 0          | "requests":{"memory":"1Gi"}                           | 536870912
            LimitedSwap | 0          | "requests":{"memory":"2Gi"},"limits":{"memory":"3Gi"} | 1073741824
            LimitedSwap | 0          | "requests":{"memory":"1Gi"},"limits":{"memory":"1Gi"} | 0
            LimitedSwap | 0          | "requests":{"cpu":"1"}                                | 0
            LimitedSwap | 0          | "requests":{}                                         | 0
            LimitedSwap | 2000000000 | "requests":{"memory":"1Gi"}                           | 0
            NoSwap      | 0          | "requests":{"memory":"1Gi"}                           | 0
            """)
    void onlyBurstableContainersGetAShare(String behavior, int priority, String resources, String bytes) {
        Pod pod = Json.as(Json.read("""
                {"metadata":{"uid":"u"},"spec":{"priority":%d,"containers":[{"name":"main","resources":{%s}}]}}""".formatted(priority, resources)), Pod.class);
        Container container = pod.getSpec().getContainers().getFirst();
        LinuxResources others = CgroupPlan.container(pod, container, 8 * GIB, OomVictims.WHOLE_CONTAINER);
        assertThat(new Swap(Swap.Behavior.parse(behavior), true, 4 * GIB)
                        .limit(others, pod, container, 8 * GIB)
                        .unified())
                .isEqualTo(Map.of("memory.oom.group", "1", "memory.swap.max", bytes));
        assertThat(new Swap(Swap.Behavior.parse(behavior), false, 4 * GIB).limit(others, pod, container, 8 * GIB))
                .as("a runtime refuses files that the kernel lacks")
                .isEqualTo(others);
    }
}
