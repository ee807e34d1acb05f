package dev.troupe.node.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RuntimeConnectionsTest {
    /** The runtime's server for streams with an idle exec, and a download of another program. */
    private static final String OTHERS = """
            LISTEN 0 4096 127.0.0.1:40000 0.0.0.0:* users:(("crio",pid=70,fd=9)) cubic cwnd:10
            ESTAB 0 0 127.0.0.1:40000 127.0.0.1:51000 users:(("crio",pid=70,fd=10)) cubic bytes_received:5 segs_out:3
            ESTAB 9 0 192.0.2.2:52000 192.0.2.9:443 users:(("curl",pid=700,fd=3)) cubic bytes_received:7 segs_out:3
            """;

    private final RuntimeConnections connections = new RuntimeConnections(Path.of("unused"));

    private boolean getsOn(int unread, String counters, int cpuSeconds) {
        return connections.getsOn(
                OTHERS
                        + "ESTAB %d 0 192.0.2.2:53000 192.0.2.9:443 users:((\"crio\",pid=70,fd=11)) cubic %s\n"
                                .formatted(unread, counters),
                70,
                Duration.ofSeconds(cpuSeconds));
    }

    @Test
    void oneByteIsProgressAndSilenceIsNot() {
        assertThat(getsOn(0, "segs_out:2", 0)).isTrue();
        assertThat(getsOn(0, "segs_out:3", 0)).isFalse();
        assertThat(getsOn(0, "bytes_received:1 segs_out:4", 0)).isTrue();
        assertThat(getsOn(0, "bytes_received:1 segs_out:5", 1)).isFalse();
    }

    @Test
    void aRuntimeThatWorksOnWhatItHasIsNotStuck() {
        getsOn(0, "segs_out:2", 0);
        assertThat(getsOn(0, "segs_out:2", 5)).as("unpacks").isTrue();
        assertThat(getsOn(4096, "segs_out:2", 5)).as("waits for its disk").isTrue();
        assertThat(getsOn(0, "cwnd:10", 5)).as("no counters").isTrue();
        connections.getsOn(OTHERS, 70, Duration.ofSeconds(5));
        assertThat(connections.getsOn(OTHERS, 70, Duration.ofSeconds(5)))
                .as("waits for no registry")
                .isTrue();
    }
}
