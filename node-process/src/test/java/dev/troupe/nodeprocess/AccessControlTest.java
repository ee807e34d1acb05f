package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings that a node reads before it starts anything. */
class AccessControlTest {
    @TempDir
    private Path directory;

    @Test
    void readsTheAuthenticationConfiguration() throws Exception {
        Config none = ConfigFactory.load();
        assertThat(AccessControl.users(none, InstantSource.system()).caller("a.b.c"))
                .isEmpty();
        Path file = Files.writeString(directory.resolve("users.yaml"), "kind: Pod");
        Config bad = none.withValue("troupe.api.authentication-config", ConfigValueFactory.fromAnyRef(file.toString()));
        assertThatThrownBy(() -> AccessControl.users(bad, InstantSource.system()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("troupe.api.authentication-config: " + file)
                .hasMessageContaining("kind: Invalid value: \"Pod\"");
    }
}
