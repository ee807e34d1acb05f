package dev.troupe.customresource.definition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VersionOrderTest {
    @Test
    void stableVersionsComeFirst() {
        assertThat(Stream.of(
                                "foo1",
                                "v1alpha2",
                                "v3beta1",
                                "v1",
                                "v11alpha2",
                                "foo10",
                                "v10",
                                "v12alpha1",
                                "v2",
                                "v3beta2")
                        .sorted(VersionOrder.preferredFirst()))
                .containsExactly(
                        "v10", "v2", "v1", "v3beta2", "v3beta1", "v12alpha1", "v11alpha2", "v1alpha2", "foo1", "foo10");
    }
}
