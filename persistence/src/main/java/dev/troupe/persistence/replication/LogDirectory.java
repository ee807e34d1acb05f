package dev.troupe.persistence.replication;

import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.FileTrees;
import dev.troupe.persistence.replication.MemberFiles.MemberIdentity;
import dev.troupe.persistence.replication.raft.LogFiles;
import dev.troupe.persistence.replication.state.GroupState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.LoggerFactory;

/** The files of a member in a real node. */
final class LogDirectory implements MemberFiles {
    private final Path directory;
    private final Path identity;
    private final Path behind;
    private final Path recovering;
    private final Path others;

    LogDirectory(ReplicationSettings settings) {
        this.directory = settings.directory();
        this.identity = directory.resolve("member.json");
        this.behind = directory.resolve("behind");
        this.recovering = directory.resolve("recovering");
        // Not with the data: a node that has lost them must know that it is no new cluster.
        this.others = settings.certificates().resolve("journal-members");
    }

    @Override
    public Optional<MemberIdentity> identity(GroupState state) throws IOException {
        if (!Files.exists(identity) || !log(state).exist()) {
            return Optional.empty();
        }
        byte[] content = Files.readAllBytes(identity);
        try {
            return Optional.ofNullable(Json.as(Json.read(content), MemberIdentity.class))
                    .filter(found -> state.group().equals(found.group()));
        } catch (UncheckedIOException | IllegalArgumentException e) {
            LoggerFactory.getLogger(LogDirectory.class).warn("{} is damaged: {}", identity, Failures.text(e));
            return Optional.empty();
        }
    }

    @Override
    public void write(MemberIdentity member) throws IOException {
        DurableFiles.write(identity, DurableFiles.Access.PRIVATE, Json.write(Json.toTree(member)));
    }

    @Override
    public LogFiles log(GroupState state) {
        return new LogFiles(directory, state.group());
    }

    @Override
    public OptionalLong behind() throws IOException {
        if (!Files.exists(behind)) {
            return OptionalLong.empty();
        }
        String first = Files.readString(behind, StandardCharsets.ISO_8859_1).strip();
        return OptionalLong.of(first.matches("\\d{1,18}") ? Long.parseLong(first) : 0);
    }

    @Override
    public void fellBehind(long needed) throws IOException {
        DurableFiles.write(behind, DurableFiles.Access.PRIVATE, Long.toString(needed));
    }

    @Override
    public void caughtUp() throws IOException {
        Files.deleteIfExists(behind);
    }

    @Override
    public void beginRecovery() throws IOException {
        if (Files.exists(directory)) {
            DurableFiles.write(recovering, DurableFiles.Access.PRIVATE, "");
        }
    }

    @Override
    public boolean isRecovering() {
        return Files.exists(recovering);
    }

    @Override
    public List<String> others() throws IOException {
        return Files.exists(others) ? Files.readAllLines(others) : List.of();
    }

    @Override
    public void others(List<String> addresses) throws IOException {
        if (!addresses.equals(others())) {
            DurableFiles.write(others, DurableFiles.Access.READABLE, String.join("\n", addresses));
        }
    }

    @Override
    public void reset() throws IOException {
        delete();
        DurableFiles.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }

    @Override
    public void delete() throws IOException {
        Files.deleteIfExists(identity); // first, so that it never stays without its log
        FileTrees.delete(directory);
    }

    @Override
    public void moveTo(Path target) throws IOException {
        if (Files.exists(directory)) {
            DurableFiles.rename(directory, target);
        }
    }
}
