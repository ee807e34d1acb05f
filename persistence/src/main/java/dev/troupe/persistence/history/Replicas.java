package dev.troupe.persistence.history;

import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.protocol.history.JournalMembers;
import dev.troupe.protocol.history.VerificationError;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Consumer;

/** What history needs if each control node has a database of its own. Calls block, and fail with 503 without a majority. */
public interface Replicas {
    /** All control nodes use one database. */
    Replicas NONE = new Replicas() {};

    /** Returns when this node's database has all acknowledged writes. */
    default void catchUp() {}

    /** Lets the others compact up to a revision. */
    default void compact(long revision) {}

    /** Adds a key for Secrets to all databases. */
    default void rotateKey(RowCipher cipher) throws SQLException {
        cipher.rotate();
    }

    /** Returns when no other database has a Secret with an older key, with the number of rewritten rows. */
    default long encryptSecretsOfOthers() {
        return 0;
    }

    /** Compares the others with this node. */
    default MemberVerdict compare(Consumer<VerificationError> each) {
        return new MemberVerdict(0, 0);
    }

    default Optional<JournalMembers> members() {
        return Optional.empty();
    }

    /**
     * The result of a comparison.
     *
     * @param compared how many members have taken part, this one too
     */
    record MemberVerdict(int compared, int different) {}
}
