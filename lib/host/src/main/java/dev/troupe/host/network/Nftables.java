package dev.troupe.host.network;

import dev.troupe.api.Failures;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs scripts with the nft command, each as one transaction. Blocking.
 *
 * <p>A packet that is under way while its table is deleted and created again can miss the rules of both. So a script
 * that replaces tables is first run in an empty network namespace, and only what differs from the result is changed.
 */
public final class Nftables {
    private static final Pattern DELETION = Pattern.compile("^delete table (\\w+ \\w+)$", Pattern.MULTILINE);

    private final List<String> prefix;
    private final Consumer<String> warnings;

    /**
     * @param prefix a command that runs another one elsewhere, as {@code ip netns exec NAME}; empty for here
     * @param warnings receives why a table had to be replaced as a whole
     */
    public Nftables(List<String> prefix, Consumer<String> warnings) {
        this.warnings = warnings;
        this.prefix = List.copyOf(prefix);
    }

    /** Whether nft failed because a table, or something in it, does not exist. */
    public static boolean isMissing(IOException failure) {
        return Failures.text(failure).contains("No such file or directory");
    }

    /**
     * Applies all of a script or nothing. If it deletes tables, it must change no others.
     *
     * @throws IOException with nft's message, if it refuses
     */
    public void apply(String script) throws IOException {
        List<String> replaced =
                DELETION.matcher(script).results().map(found -> found.group(1)).toList();
        if (replaced.isEmpty() || !changeInPlace(replaced, script)) {
            nft(script, "-f", "-");
        }
    }

    /** Returns why nft or the kernel refuses a script, if they do. Changes nothing. */
    public Optional<String> check(String script) {
        try {
            nft(script, "--check", "-f", "-");
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(Failures.text(e));
        }
    }

    private boolean changeInPlace(List<String> tables, String script) {
        try {
            Optional<String> difference = difference(tables, script);
            if (difference.isPresent() && !difference.get().isEmpty()) {
                nft(difference.get(), "-f", "-");
            }
            return difference.isPresent();
        } catch (IOException e) {
            warnings.accept("cannot change the tables " + tables + " in place, replacing them: " + Failures.text(e));
            return false;
        }
    }

    /** Empty unless all tables exist before and after the script, and can be changed in place. */
    private Optional<String> difference(List<String> tables, String script) throws IOException {
        if (!nft("", "list", "tables")
                .lines()
                .toList()
                .containsAll(tables.stream().map(table -> "table " + table).toList())) {
            return Optional.empty();
        }
        String result =
                Subprocess.output(List.of("unshare", "--net", "sh", "-c", "nft -f - && nft -s list ruleset"), script);
        StringBuilder all = new StringBuilder();
        for (String table : tables) {
            Optional<String> change = NftTable.parse(table, nft("", "-s", "list table " + table))
                    .flatMap(present -> NftTable.parse(table, result).flatMap(present::changeTo));
            if (change.isEmpty()) {
                return Optional.empty();
            }
            all.append(change.get());
        }
        return Optional.of(all.toString());
    }

    private String nft(String input, String... arguments) throws IOException {
        return Subprocess.output(
                Stream.of(prefix, List.of("nft"), List.of(arguments))
                        .flatMap(List::stream)
                        .toList(),
                input);
    }
}
