package dev.troupe.cli.command;

import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.database.ServerProof;
import java.util.Optional;

/** Messages about database URLs that would let others read the cluster's objects. */
final class DatabaseAdvice {
    static final String UNPROVEN = "with this URL nodes do not verify the database's certificate, so an attacker"
            + " between them can read and change everything, Secrets too. Add sslmode=verify-full and"
            + " sslrootcert=FILE to it; docs/operations/database.md explains how";

    private DatabaseAdvice() {}

    /** @throws IllegalArgumentException for a URL without verification of the server, unless that is allowed */
    static void requireProof(String url, boolean allowed) {
        if (!allowed && !ServerProof.isAskedFor(url)) {
            throw new IllegalArgumentException("--database " + DatabaseAddress.withoutOptions(url) + ": " + UNPROVEN
                    + ", or give --allow-insecure-database");
        }
    }

    /** A warning if every user of this machine can see the password among the options of this process. */
    static Optional<String> onPassword(String url) {
        return url.matches(".*[?&]password=.*")
                ? Optional.of("warning: others on this machine could read the database's password in this command;"
                        + " --database-password-file hides it")
                : Optional.empty();
    }
}
