package dev.troupe.protocol.journal;

import java.util.List;

/**
 * The schema of a cluster's database, compared with the one that this program needs.
 *
 * @param stored the version in the database; 0 if it is empty
 * @param newest the version that this program needs
 * @param finished the newest version whose upgrade is finished: programs that do not know it cannot start; 0 for none
 * @param oldestBeside programs that know this version can run beside this one
 * @param pending what the first start of this program would migrate, as {@code 6 secret keys}
 */
public record SchemaState(int stored, int newest, int finished, int oldestBeside, List<String> pending) {

    public SchemaState {
        pending = List.copyOf(pending);
    }
}
