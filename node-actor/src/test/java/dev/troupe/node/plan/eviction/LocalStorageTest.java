package dev.troupe.node.plan.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.plan.Scene;
import dev.troupe.node.plan.eviction.LocalStorage.Usage;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LocalStorageTest {
    private static final Pod POD = new Scene("\"volumes\":[{\"name\":\"v\",\"emptyDir\":{\"sizeLimit\":\"2048Ki\"}},"
                    + "{\"name\":\"m\",\"emptyDir\":{\"medium\":\"Memory\",\"sizeLimit\":\"1Ki\"}}],"
                    + "\"containers\":[{\"name\":\"a\",\"resources\":{\"limits\":{\"ephemeral-storage\":\"4Mi\"}}},"
                    + "{\"name\":\"b\",\"resources\":{\"limits\":{\"ephemeral-storage\":\"6Mi\"}}}]")
            .typed();

    private static long mebi(long amount) {
        return amount << 20;
    }

    @Test
    void aHugeSizeLimitDoesNotOverflow() {
        Pod pod = new Scene("\"volumes\":[{\"name\":\"v\",\"emptyDir\":{\"sizeLimit\":\"18446744073709551617\"}}],"
                        + "\"containers\":[{\"name\":\"a\"}]")
                .typed();
        assertThat(LocalStorage.excess(pod, new Usage(Map.of("v", mebi(2)), Map.of())))
                .isEmpty();
    }

    @Test
    void whatIsWithinItsLimitsStays() {
        assertThat(LocalStorage.excess(POD, new Usage(Map.of("v", mebi(2)), Map.of("a", mebi(4), "b", mebi(4)))))
                .isEmpty();
        assertThat(LocalStorage.isLimited(POD)).isTrue();
    }

    @Test
    void namesTheVolumeThatIsTooLarge() {
        assertThat(LocalStorage.excess(POD, new Usage(Map.of("v", mebi(2) + 1), Map.of())))
                .hasValue("Usage of EmptyDir volume \"v\" exceeds the limit \"2Mi\". ");
    }

    @Test
    void allTogetherMustFitIntoAllLimits() {
        assertThat(LocalStorage.excess(POD, new Usage(Map.of("v", mebi(2)), Map.of("a", mebi(4), "b", mebi(5)))))
                .hasValue("Pod ephemeral local storage usage exceeds the total limit of containers 10Mi. ");
    }

    @Test
    void aSidecarHasItsOwnLimit() {
        Pod pod = new Scene("""
                "initContainers":[{"name":"s","restartPolicy":"Always","resources":{"limits":{"ephemeral-storage":"4Mi"}}}],
                "containers":[{"name":"a","resources":{"limits":{"ephemeral-storage":"6Mi"}}}]""").typed();
        assertThat(LocalStorage.excess(pod, new Usage(Map.of(), Map.of("s", mebi(5)))))
                .hasValue("Container s exceeded its local ephemeral storage limit \"4Mi\". ");
    }

    @Test
    void namesTheContainerThatWroteTooMuch() {
        assertThat(LocalStorage.excess(POD, new Usage(Map.of(), Map.of("a", mebi(5)))))
                .hasValue("Container a exceeded its local ephemeral storage limit \"4Mi\". ");
    }
}
