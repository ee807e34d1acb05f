package dev.troupe.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.node.plan.config.Confinement;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class AppArmorProfileTest {
    @Test
    void hasTheNameByWhichContainersAreGivenIt() throws IOException {
        assertThat(AppArmorProfile.text().lines())
                .anyMatch(line -> line.startsWith("profile " + Confinement.APPARMOR_PROFILE + " "));
    }
}
