package dev.troupe.cli.command;

import dev.troupe.api.codec.TextFile;
import dev.troupe.cli.local.ClusterState;
import dev.troupe.persistence.database.ServerProof;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where a local cluster stores its journal. */
final class LocalDatabaseOptions {
    private static final String EMBEDDED = "embedded";

    @Option(
            names = "--database",
            paramLabel = "URL",
            description =
                    "embedded: one in each control node (the default); shared: one for all, on a host of its own; or the"
                            + " jdbc:postgresql: URL of your PostgreSQL.")
    private @Nullable String database;

    @Option(names = "--database-user", paramLabel = "ROLE", description = "The database role.")
    private @Nullable String user;

    @Option(
            names = "--database-password-file",
            paramLabel = "FILE",
            description = "A file with its password, which others could read in the URL while this command runs.")
    private @Nullable Path passwordFile;

    /**
     * The URL that the cluster stores, with role and password.
     *
     * @param otherwise the result if none is given
     */
    String url(String otherwise) {
        String url = database;
        if (url == null) {
            return otherwise;
        }
        if (url.equals(EMBEDDED) || url.equals(ClusterState.SHARED)) {
            return url;
        }
        if (!url.startsWith("jdbc:postgresql:")) {
            throw new IllegalArgumentException("--database " + url
                    + ": must be embedded, shared or a jdbc:postgresql: URL that every node reaches");
        }
        DatabaseAdvice.onPassword(url).ifPresent(System.err::println);
        if (!ServerProof.isAskedFor(url)) {
            System.err.println("warning: " + DatabaseAdvice.UNPROVEN);
        }
        return with(with(url, "user", user), "password", password());
    }

    private static String with(String url, String name, @Nullable String value) {
        return value == null
                ? url
                : url + (url.contains("?") ? '&' : '?') + name + '=' + URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private @Nullable String password() {
        try {
            return passwordFile == null ? null : TextFile.read(passwordFile).strip();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + passwordFile, e);
        }
    }
}
