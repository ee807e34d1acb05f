package dev.troupe.storage.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.Json;
import io.fabric8.kubernetes.api.model.Pod;
import org.junit.jupiter.api.Test;

class HugePageMediumTest {
    private static Pod requesting(String requests) {
        return Json.as(
                Json.read("{\"spec\":{\"containers\":[{\"resources\":{\"requests\":{" + requests + "}}}]}}"),
                Pod.class);
    }

    @Test
    void hasASizeThatThePodRequests() {
        Pod one = requesting("\"hugepages-2Mi\":\"4Mi\"");
        Pod two = requesting("\"hugepages-2Mi\":\"4Mi\",\"hugepages-1Gi\":\"1Gi\"");
        assertThat(HugePageMedium.pageBytes("HugePages", one)).isEqualTo(2L << 20);
        assertThat(HugePageMedium.pageBytes("HugePages-1024Mi", two)).isEqualTo(1L << 30);
        assertThatThrownBy(() -> HugePageMedium.pageBytes("HugePages", two))
                .hasMessageContaining("multiple huge page sizes");
        assertThatThrownBy(() -> HugePageMedium.pageBytes("HugePages-1Gi", one))
                .hasMessageContaining("no resource request");
        assertThatThrownBy(() -> HugePageMedium.pageBytes("HugePages-big", one))
                .hasMessageContaining("no resource request");
    }
}
