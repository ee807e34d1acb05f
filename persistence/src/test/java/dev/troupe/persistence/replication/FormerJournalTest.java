package dev.troupe.persistence.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormerJournalTest {
    @Test
    void keepsTheJournalOfAKilledNodeAndForgetsItsMembers(@TempDir Path root) throws IOException {
        ReplicationSettings settings = ReplicationSettings.from(ConfigFactory.parseMap(Map.of(
                        "troupe.persistence.embedded.directory", root.toString(),
                        "troupe.cluster.tls.directory", root.toString()))
                .withFallback(ConfigFactory.load()));
        Path data = Files.createDirectory(root.resolve("data"));
        Files.writeString(data.resolve("rows"), "last write");
        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(data.resolve("socket")));
        }
        MemberFiles files = new LogDirectory(settings);
        files.reset();
        files.others(List.of("former:1"));

        List<Path> kept = FormerJournal.setAside(root, settings, List.of("present:1"), Instant.EPOCH);

        assertThat(kept).hasSize(2);
        assertThat(kept.getFirst().resolve("rows")).hasContent("last write");
        assertThat(data).doesNotExist();
        assertThat(settings.directory()).doesNotExist();
        assertThat(files.others()).containsExactly("present:1");
        assertThat(FormerJournal.setAside(root, settings, List.of("present:1"), Instant.EPOCH))
                .isEmpty();
    }
}
