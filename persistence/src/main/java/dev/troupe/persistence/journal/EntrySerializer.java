package dev.troupe.persistence.journal;

import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.protocol.journal.EntryCodec;
import dev.troupe.protocol.journal.JournalEntry;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** Pekko serializer that uses {@link EntryCodec}, so that standard plugins and tools can read Troupe's rows too. */
public final class EntrySerializer extends SerializerWithStringManifest {
    /** Stored in every row; never use it for another serializer. */
    public static final int IDENTIFIER = 7401;

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object entry) {
        return EntryCodec.VERSION;
    }

    @Override
    public byte[] toBinary(Object entry) {
        return EntryCodec.encode((JournalEntry) entry);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
        try {
            return EntryCodec.decode(bytes, manifest);
        } catch (RuntimeException encryptedOrDamaged) {
            // Only a reader that knows the row's name and number can decrypt or salvage it.
            return new RowCipher.Stored(manifest, bytes);
        }
    }
}
