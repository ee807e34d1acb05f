package dev.troupe.persistence.database;

import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/** Copies of the certificate and key for an embedded server, which must belong to the server's user. */
public final class ServerCertificate {
    private ServerCertificate() {}

    /**
     * Installs the certificate and key, unless they are installed already. A running server uses them for new
     * connections; existing ones continue.
     *
     * @param directory the directory in the server's {@link EmbeddedSettings}
     * @param systemUser the user who runs the server
     */
    public static void install(Path directory, String systemUser, Path certificate, Path key) throws IOException {
        Path data = directory.resolve("data");
        Path own = data.resolve("server.crt");
        if (isCopy(own, certificate) && isCopy(data.resolve("server.key"), key)) {
            return;
        }
        SystemUser user = new SystemUser(systemUser);
        copy(key, data.resolve("server.key"), user);
        copy(certificate, own, user);
        Optional<PostmasterFile> running = PostmasterFile.read(data);
        if (running.isPresent()) {
            // On SIGHUP, PostgreSQL reads its files again; if they do not match, it keeps the old ones.
            Programs.local("kill", "-HUP", Long.toString(running.get().process().pid()))
                    .start();
        }
    }

    private static boolean isCopy(Path copy, Path original) throws IOException {
        return Files.exists(copy) && Files.mismatch(copy, original) < 0;
    }

    private static void copy(Path from, Path to, SystemUser user) throws IOException {
        Path next = to.resolveSibling(to.getFileName() + ".new");
        Files.copy(from, next, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        user.own(next);
        DurableFiles.rename(next, to);
    }
}
