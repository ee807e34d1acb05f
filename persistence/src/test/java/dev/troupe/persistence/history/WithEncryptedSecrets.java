package dev.troupe.persistence.history;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.history.ClusterHistory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The keys and the database of a test with encrypted Secrets. */
abstract class WithEncryptedSecrets {
    static final String READABLE = "SELECT persistence_id FROM event_journal"
            + " WHERE position(convert_to('hunter2', 'UTF8') in event_payload) > 0 ORDER BY ordering";

    final DatabaseAddress database = TestDatabase.create();

    @TempDir
    Path files = Path.of("");

    @BeforeEach
    void createKeys() throws Exception {
        for (String name : List.of("ca.key", "other.key")) {
            byte[] key = KeyPairGenerator.getInstance("EC")
                    .generateKeyPair()
                    .getPrivate()
                    .getEncoded();
            Files.writeString(
                    files.resolve(name),
                    "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                            + "\n-----END PRIVATE KEY-----\n");
        }
    }

    static ResourceKey secret(String name) {
        return new ResourceKey("secrets", "default", name);
    }

    Config with(DatabaseAddress address, String key) {
        return TestSystem.local(address)
                .withValue(
                        "troupe.persistence.secrets-key-file",
                        ConfigValueFactory.fromAnyRef(files.resolve(key).toString()));
    }

    static byte[] backup(ClusterHistory history) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        history.backup(out);
        return out.toByteArray();
    }
}
