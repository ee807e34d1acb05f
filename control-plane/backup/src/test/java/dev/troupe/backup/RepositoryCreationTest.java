package dev.troupe.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.backup.store.Store;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/** Nodes that die or stall at each of their requests to the target. */
class RepositoryCreationTest {
    private static final int MORE_THAN_ALL_REQUESTS = 22;

    private final Map<String, String> files = new TreeMap<>();
    private final Set<String> writtenConfigs = new HashSet<>();

    @Test
    void theNextNodeFinishesAtOnceWhereverOneHasDied() throws IOException {
        for (int death = 0; death < MORE_THAN_ALL_REQUESTS; death++) {
            emptyTarget();
            attempt("a", diesAt(death));
            create("b", _ -> true);

            assertOneRepository();
            assertThat(files).hasSize(2);
        }
    }

    @Test
    void aStalledNodeNeverWritesAnotherKeyThanThoseThatOvertookIt() {
        for (int stall = 0; stall < MORE_THAN_ALL_REQUESTS; stall++) {
            for (int death = 0; death < MORE_THAN_ALL_REQUESTS; death++) {
                emptyTarget();
                IntPredicate second = diesAt(death);
                attempt("a", stallsAt(stall, () -> attempt("b", second)));
                attempt("c", _ -> true);

                assertOneRepository();
            }
        }
    }

    private void emptyTarget() {
        files.clear();
        writtenConfigs.clear();
    }

    private void assertOneRepository() {
        assertThat(writtenConfigs).hasSize(1);
        String node = writtenConfigs.iterator().next().substring("config ".length());
        assertThat(new Target(_ -> true).names("volumes/keys")).containsExactly(node);
        assertThat(files).containsEntry("volumes/keys/" + node, "key " + node);
    }

    private static IntPredicate diesAt(int death) {
        return request -> request < death;
    }

    private static IntPredicate stallsAt(int stall, Runnable meanwhile) {
        return request -> {
            if (request == stall) {
                meanwhile.run();
            }
            return true;
        };
    }

    private void attempt(String node, IntPredicate isAlive) {
        try {
            create(node, isAlive);
        } catch (IOException e) {
            assertThat(e).hasMessageMatching("no power|another control node.*|.*\\.(draft|part)");
        }
    }

    private void create(String node, IntPredicate isAlive) throws IOException {
        new RepositoryCreation(new Target(isAlive), "volumes").run(draft(node));
    }

    private static RepositoryDraft draft(String node) {
        return new RepositoryDraft(node, encode("key " + node), encode("config " + node));
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** One node's view of the files. */
    private final class Target implements Store {
        private final IntPredicate isAlive;
        private int requests;

        Target(IntPredicate isAlive) {
            this.isAlive = isAlive;
        }

        private void request() throws IOException {
            if (!isAlive.test(requests++)) {
                throw new IOException("no power");
            }
        }

        List<String> names(String directory) {
            return files.keySet().stream()
                    .filter(name -> name.startsWith(directory + '/'))
                    .map(name -> name.substring(directory.length() + 1))
                    .toList();
        }

        @Override
        public List<String> list(String directory, String after) throws IOException {
            request();
            return names(directory);
        }

        @Override
        public void put(String name, Path content) throws IOException {
            request();
            files.put(name, Files.readString(content));
        }

        @Override
        public InputStream open(String name) throws IOException {
            request();
            String content = files.get(name);
            if (content == null) {
                throw new NoSuchFileException(name);
            }
            return new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void move(String name, String target) throws IOException {
            request();
            String content = files.remove(name);
            if (content == null) {
                throw new NoSuchFileException(name);
            }
            files.put(target, content);
            if (target.equals("volumes/config")) {
                writtenConfigs.add(content);
            }
        }

        @Override
        public void delete(String name) throws IOException {
            request();
            files.remove(name);
        }

        @Override
        public void deleteTree(String directory) {
            throw new AssertionError("the creation of a repository must not delete " + directory);
        }

        @Override
        public Optional<String> keptDeletions(String directory) {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }
}
