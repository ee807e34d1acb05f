package dev.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.persistence.support.TestDatabase;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A server that does not flush its writes. */
class ITServerWithoutFsync {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void isRefusedForANewClusterButServesAnExistingOne() throws Exception {
        Path directory = TestDatabase.directory();
        EmbeddedSettings defaults = TestDatabase.settings(directory);
        EmbeddedPostgres server = EmbeddedPostgres.start(new EmbeddedSettings(
                directory,
                defaults.binaries(),
                defaults.systemUser(),
                defaults.port(),
                defaults.sharedBuffersMib(),
                defaults.maxConnections(),
                defaults.startTimeout(),
                defaults.vacuumEvery(),
                /* durable= */ false));
        try {
            assertThatThrownBy(() -> Database.check(server.address(), TIMEOUT))
                    .isInstanceOf(UnsuitableServer.class)
                    .hasMessageContaining("fsync=off");
            ServerCheck.run(() -> TestDatabase.connect(server.address()));
        } finally {
            server.stop();
            TestDatabase.delete(directory);
        }
    }
}
