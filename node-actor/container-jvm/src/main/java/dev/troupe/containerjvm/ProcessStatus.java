package dev.troupe.containerjvm;

import dev.troupe.host.libc.ThreadUser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * What the kernel tells of a process.
 *
 * @param pid on the node
 * @param innerPid as the process sees it
 * @param user its effective user and group, as the node sees them
 */
record ProcessStatus(int pid, int innerPid, ThreadUser user, boolean catchesQuit) {
    static final int SIGQUIT = 3;

    /** @param process its directory in {@code /proc} */
    static ProcessStatus of(Path process) throws IOException {
        Map<String, List<String>> fields = new HashMap<>();
        for (String line : Files.readAllLines(process.resolve("status"), StandardCharsets.ISO_8859_1)) {
            List<String> words = List.of(line.split("\\s+"));
            fields.put(words.getFirst(), words);
        }
        Function<String, List<String>> field = name -> Objects.requireNonNull(fields.get(name + ':'), name);
        long caughtSignals = Long.parseUnsignedLong(field.apply("SigCgt").get(1), 16);
        return new ProcessStatus(
                Integer.parseInt(field.apply("Tgid").get(1)),
                Integer.parseInt(field.apply("NStgid").getLast()),
                new ThreadUser(
                        Long.parseLong(field.apply("Uid").get(2)),
                        Long.parseLong(field.apply("Gid").get(2))),
                (caughtSignals >> (SIGQUIT - 1) & 1) == 1);
    }
}
