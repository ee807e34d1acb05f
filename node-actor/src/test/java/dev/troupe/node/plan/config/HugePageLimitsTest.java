package dev.troupe.node.plan.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.plan.Scene;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HugePageLimitsTest {
    @Test
    void coverTheSizesThatTheNodeHas() {
        var node = Map.of(
                "hugepages-64Ki",
                new Quantity("0"),
                "hugepages-2Mi",
                new Quantity("1Gi"),
                "hugepages-1Gi",
                new Quantity("2Gi"));
        Scene scene = new Scene("""
                "containers":[{"name":"a","resources":{"limits":{"hugepages-2Mi":"4Mi"}}},
                {"name":"b","resources":{"limits":{"hugepages-2Mi":"2Mi"}}},{"name":"c"}]""");
        assertThat(HugePages.limits(scene.typed(), node)).isEqualTo(Map.of("2MB", 6L << 20, "1GB", 0L));
        assertThat(HugePages.limits(scene.typed(), scene.container("a"), node))
                .isEqualTo(Map.of("2MB", 4L << 20, "1GB", 0L));
        assertThat(HugePages.limits(scene.typed(), scene.container("c"), node)).isEqualTo(Map.of("2MB", 0L, "1GB", 0L));
    }
}
