package dev.troupe.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.persistence.encryption.KeyEncryptionKey;
import dev.troupe.pki.CaFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a new machine needs besides the journal to be the same cluster: the CA, and a control node's configuration. */
public final class ClusterFiles {
    public static final String NODE_CONF = "node.conf";

    /** The key that encrypts the keys of Secrets, if that is not the CA's. */
    public static final String SECRETS_KEY = "pki/secrets.key";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterFiles.class);
    private static final String FORMAT = "troupe-cluster";
    private static final String CA_KEY = "pki/ca.key";
    private static final String FIRST_KEY = "pki/" + CaFiles.FIRST_KEY;
    private static final String CA = "pki/ca.crt";
    private static final long MAX_BYTES = 8 << 20;

    /** A new machine gets its own. */
    private static final Set<String> OF_ONE_NODE = Set.of("admin.conf", "first-tokens.json");

    /** By their paths below the folder of the configuration. */
    private final SortedMap<String, byte[]> files;

    private ClusterFiles(SortedMap<String, byte[]> files) {
        this.files = files;
    }

    /** Reads those of this node. A local cluster has only the keys, because {@code troupe up} writes its configuration. */
    static ClusterFiles read(BackupSettings.Node node) throws IOException {
        SortedMap<String, byte[]> files = ofAuthority(node.pki()).files;
        if (!Files.isSameFile(node.secretsKey(), node.pki().resolve(CaFiles.KEY))) {
            files.put(SECRETS_KEY, CaFiles.lastingKey(node.secretsKey()).getBytes(StandardCharsets.UTF_8));
        }
        Path folder = node.pki().resolveSibling("");
        if (Files.exists(folder.resolve(NODE_CONF))) {
            files.put(NODE_CONF, Files.readAllBytes(folder.resolve(NODE_CONF)));
            addConfiguration(folder, node, files);
        }
        return new ClusterFiles(files);
    }

    /** Only the CA. The order is the reverse of a rotation's writes, so the result is complete also while one runs. */
    static ClusterFiles ofAuthority(Path pki) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        files.put(CA, Files.readAllBytes(pki.resolve(CaFiles.CERTIFICATE)));
        files.put(CA_KEY, Files.readAllBytes(pki.resolve(CaFiles.KEY)));
        CaFiles.ofRotations(pki)
                .forEach((name, text) -> files.put("pki/" + name, text.getBytes(StandardCharsets.UTF_8)));
        return new ClusterFiles(files);
    }

    /** These files, replaced by the others where those have one. */
    ClusterFiles with(ClusterFiles others) {
        SortedMap<String, byte[]> all = new TreeMap<>(files);
        all.putAll(others.files);
        return new ClusterFiles(all);
    }

    private static void addConfiguration(Path folder, BackupSettings.Node node, Map<String, byte[]> files)
            throws IOException {
        Files.walkFileTree(folder.resolve("."), new SimpleFileVisitor<>() {
            private long room = MAX_BYTES;

            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return List.of(node.pki(), node.data()).contains(directory.normalize())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                String name = folder.relativize(file.normalize()).toString();
                if (!Files.isRegularFile(file) || OF_ONE_NODE.contains(name)) {
                    return FileVisitResult.CONTINUE;
                }
                if (Files.size(file) > room) {
                    LOG.warn("backups leave out {}: they take at most {} MiB from {}", name, MAX_BYTES >> 20, folder);
                } else {
                    room -= Files.size(file);
                    files.put(name, Files.readAllBytes(file));
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    byte[] encode() {
        ObjectNode document = Json.object().put("format", FORMAT).put("version", 1);
        files.forEach(document.putObject("files")::put);
        return Json.write(document);
    }

    static ClusterFiles decode(byte[] content) throws IOException {
        JsonNode document = Json.read(content);
        if (!Json.text(document, "format").equals(FORMAT)
                || document.path("version").asInt() != 1) {
            throw new IOException("not a backup that this version of Troupe can read");
        }
        SortedMap<String, byte[]> files = new TreeMap<>();
        for (Map.Entry<String, JsonNode> file : document.path("files").properties()) {
            if (file.getKey().startsWith("/")
                    || Path.of(file.getKey()).normalize().startsWith("..")) {
                throw new IOException("the backup names a file outside the configuration: " + file.getKey());
            }
            files.put(file.getKey(), file.getValue().binaryValue());
        }
        return new ClusterFiles(files);
    }

    public boolean has(String name) {
        return files.containsKey(name);
    }

    /** The name of the file with the key that encrypts the keys of Secrets. */
    public String secretsKey() {
        return has(SECRETS_KEY) ? SECRETS_KEY : has(FIRST_KEY) ? FIRST_KEY : CA_KEY;
    }

    KeyEncryptionKey keyEncryptionKey() throws IOException {
        return KeyEncryptionKey.of(secretsKey(), files.getOrDefault(secretsKey(), new byte[0]));
    }

    /** Writes the files with the chosen names, if the folder does not have them yet. */
    public void writeTo(Path folder, Predicate<String> chosen) throws IOException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            if (chosen.test(file.getKey()) && !Files.exists(path)) {
                DurableFiles.createDirectories(Objects.requireNonNull(path.getParent()));
                DurableFiles.write(
                        path,
                        file.getKey().matches("pki/.*\\.crt")
                                ? DurableFiles.Access.READABLE
                                : DurableFiles.Access.PRIVATE,
                        file.getValue());
            }
        }
    }
}
