package dev.troupe.backup;

import dev.troupe.backup.store.Store;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.protocol.node.ClusterFeature;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Puts an empty repository into the target, so that all nodes which try it write the same key. Two keys would lose backups.
 *
 * <p>Nobody can tell a dead node from a slow one, so no node waits for another. As in Paxos, an attempt announces itself
 * with a number above all that it sees, adopts the latest draft of an earlier attempt, and stores it as its own. If no later
 * attempt has begun by then, all later ones will adopt this draft, and it may become the repository.
 */
final class RepositoryCreation {
    /** Nodes without {@link ClusterFeature#AFTER_0_5} need the number at the start, which means nothing. */
    private static final Pattern ATTEMPT = Pattern.compile("\\d+-attempt-\\d{9}-[0-9a-f-]{36}(\\.draft|\\.part)?");

    private static final String INFIX = "-attempt-";
    private static final String DRAFT = ".draft";
    private static final int NUMBER_DIGITS = 9;

    private final Store store;
    private final String directory;
    private final String attempts;

    RepositoryCreation(Store store, String directory) {
        this.store = store;
        this.directory = directory;
        this.attempts = directory + "-init";
    }

    /** @param fresh is used unless an earlier attempt has left a draft */
    void run(RepositoryDraft fresh) throws IOException {
        String own = nextAttempt();
        put(attempts + '/' + own, new byte[0]);
        List<String> files = store.list(attempts, "");
        if (mayContinue(own, files)) {
            RepositoryDraft draft = latestDraft(files).orElse(fresh);
            put(attempts + '/' + own + DRAFT, draft.text().getBytes(StandardCharsets.UTF_8));
            if (mayContinue(own, store.list(attempts, ""))) {
                publish(draft, attempts + '/' + own + ".part");
            }
        }
        for (String file : inOrder(store.list(attempts, ""))) {
            store.delete(attempts + '/' + file);
        }
    }

    private String nextAttempt() throws IOException {
        List<String> earlier = inOrder(store.list(attempts, ""));
        int last =
                earlier.isEmpty() ? 0 : Integer.parseInt(rank(earlier.getLast()).substring(0, NUMBER_DIGITS));
        return String.format(Locale.ROOT, "0%s%09d-%s", INFIX, last + 1, UUID.randomUUID());
    }

    /**
     * False if the repository exists. That is asked after the files were listed, because whoever finishes it deletes them.
     *
     * @throws IOException if a later attempt has begun
     */
    private boolean mayContinue(String own, List<String> files) throws IOException {
        if (store.list(directory, "").contains("config")) {
            return false;
        }
        List<String> all = inOrder(files);
        if (all.isEmpty() || !all.getLast().startsWith(own)) {
            throw anotherNode();
        }
        return true;
    }

    private Optional<RepositoryDraft> latestDraft(List<String> files) throws IOException {
        List<String> drafts =
                inOrder(files).stream().filter(file -> file.endsWith(DRAFT)).toList();
        if (drafts.isEmpty()) {
            return Optional.empty();
        }
        String name = attempts + '/' + drafts.getLast();
        try (InputStream content = store.open(name)) {
            return Optional.of(RepositoryDraft.parse(name, new String(content.readAllBytes(), StandardCharsets.UTF_8)));
        }
    }

    /**
     * The file {@code config} comes last, because it marks the repository as complete.
     *
     * @param part a name of this attempt's own, because two writers of one name in a directory would share a temporary file
     */
    private void publish(RepositoryDraft draft, String part) throws IOException {
        String keys = directory + "/keys";
        for (String key : store.list(keys, "")) {
            if (!key.equals(draft.keyName())) {
                store.delete(keys + '/' + key);
            }
        }
        put(part, Base64.getDecoder().decode(draft.key()));
        store.move(part, keys + '/' + draft.keyName());
        put(part, Base64.getDecoder().decode(draft.config()));
        store.move(part, directory + "/config");
    }

    private void put(String name, byte[] content) throws IOException {
        Path file = Files.createTempFile("troupe", ".part");
        try {
            DurableFiles.write(file, DurableFiles.Access.PRIVATE, content);
            store.put(name, file);
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static List<String> inOrder(List<String> files) {
        return files.stream()
                .filter(ATTEMPT.asMatchPredicate())
                .sorted(Comparator.comparing(RepositoryCreation::rank))
                .toList();
    }

    /** The name from the attempt's own number on. */
    private static String rank(String file) {
        return file.substring(file.indexOf(INFIX) + INFIX.length());
    }

    private IOException anotherNode() {
        return new IOException("another control node is creating " + directory + " in the backup target");
    }
}
