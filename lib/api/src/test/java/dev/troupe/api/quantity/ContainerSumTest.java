package dev.troupe.api.quantity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.quantity.ContainerSum.Init;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContainerSumTest {
    private static final ContainerSum<Long> SUM = new ContainerSum<>(0L, Long::sum, Math::max);

    @Test
    void sidecarsCountWithTheContainersAndWithLaterInitContainers() {
        assertThat(SUM.of(List.of(1L, 2L), List.of())).isEqualTo(3);
        assertThat(SUM.of(List.of(1L, 2L), List.of(new Init<>(true, 4L)))).isEqualTo(7);
        assertThat(SUM.of(List.of(1L), List.of(new Init<>(true, 4L), new Init<>(false, 8L))))
                .isEqualTo(12);
        assertThat(SUM.of(List.of(1L), List.of(new Init<>(false, 8L), new Init<>(true, 4L))))
                .isEqualTo(8);
        assertThat(SUM.of(List.of(), List.of())).isZero();
    }
}
