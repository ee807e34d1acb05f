package dev.troupe.pki;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.codec.TextFile;
import dev.troupe.api.codec.YamlDocuments;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;

/**
 * A cluster and a user, read from a kubeconfig file. Certificates and keys may be in the file, or in others that it
 * names. All methods throw {@link IllegalArgumentException} if the file is no YAML or lacks what they need.
 */
public final class KubeconfigContext {
    private static final String CERTIFICATE = "client-certificate";
    private static final String KEY = "client-key";
    private static final String DATA = "-data";

    private final Path file;
    private final JsonNode cluster;
    private final JsonNode user;

    private KubeconfigContext(Path file, JsonNode cluster, JsonNode user) {
        this.file = file;
        this.cluster = cluster;
        this.user = user;
    }

    /** The first cluster and the first user, whatever context is chosen: the files that Troupe writes have one of each. */
    public static KubeconfigContext first(Path file) throws IOException {
        return first(file, TextFile.bytes(file));
    }

    /** As {@link #first(Path)}, for a file that has been read already. It may be a pipe. */
    public static KubeconfigContext first(Path file, byte[] content) {
        JsonNode config = parse(file, content);
        return new KubeconfigContext(file, config.at("/clusters/0/cluster"), config.at("/users/0/user"));
    }

    /** Those of {@code current-context}, as kubectl takes them. */
    public static KubeconfigContext current(Path file) throws IOException {
        JsonNode config = parse(file, TextFile.bytes(file));
        JsonNode context = named(config, "context", Json.text(config, "current-context"));
        return new KubeconfigContext(
                file,
                named(config, "cluster", Json.text(context, "cluster")),
                named(config, "user", Json.text(context, "user")));
    }

    private static JsonNode parse(Path file, byte[] content) {
        return YamlDocuments.one(content, warning -> System.err.println("warning: " + file + ": " + warning));
    }

    /** The entry of that name in the list of clusters, contexts or users. */
    private static JsonNode named(JsonNode config, String kind, String name) {
        for (JsonNode entry : config.path(kind + "s")) {
            if (Json.text(entry, "name").equals(name)) {
                return entry.path(kind);
            }
        }
        throw new IllegalArgumentException("there is no " + kind + " \"" + name + '"');
    }

    /** The URL of the API. */
    public URI server() {
        String server = Json.text(cluster, "server");
        if (server.isEmpty()) {
            throw new IllegalArgumentException("there is no server");
        }
        return URI.create(server);
    }

    /** The certificates of the cluster's CAs. */
    public String authorityPem() throws IOException {
        return pem(cluster, "certificate-authority");
    }

    /** Whether the user has a certificate. */
    public boolean hasCertificate() {
        return !Json.text(user, CERTIFICATE + DATA).isEmpty()
                || !Json.text(user, CERTIFICATE).isEmpty();
    }

    /** The user's certificate. */
    public String certificatePem() throws IOException {
        return pem(user, CERTIFICATE);
    }

    /** The user's private key. */
    public String keyPem() throws IOException {
        return pem(user, KEY);
    }

    /** The user's bearer token; empty for none. */
    public String token() throws IOException {
        return user.has("tokenFile") ? sibling(Json.text(user, "tokenFile")).strip() : Json.text(user, "token");
    }

    private String pem(JsonNode entry, String field) throws IOException {
        String data = Json.text(entry, field + DATA);
        if (!data.isEmpty()) {
            return new String(Base64.getDecoder().decode(data), StandardCharsets.US_ASCII);
        }
        String name = Json.text(entry, field);
        if (name.isEmpty()) {
            throw new IllegalArgumentException("there is no " + field + DATA);
        }
        return sibling(name);
    }

    private String sibling(String name) throws IOException {
        return TextFile.read(file.toAbsolutePath().resolveSibling(name));
    }
}
