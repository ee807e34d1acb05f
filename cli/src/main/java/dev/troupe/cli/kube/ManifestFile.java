package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.codec.TextFile;
import dev.troupe.api.codec.YamlDocuments;
import dev.troupe.pki.Egress;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads manifest files: YAML or JSON, with one or several documents, each an object or a List. */
public final class ManifestFile {
    private static final String STANDARD_INPUT = "-";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MOST_BYTES = 16 * 1024 * 1024;

    private ManifestFile() {}

    /**
     * Reads a file.
     *
     * @param file its path or URL, or {@code -} for the standard input
     * @throws IllegalArgumentException with file, document and cause, if the content is not valid
     */
    public static List<Manifest> read(String file, InputStream standardInput) throws IOException {
        if (file.equals(STANDARD_INPUT)) {
            return parse("standard input", standardInput.readAllBytes());
        }
        boolean isRemote = file.startsWith("http://") || file.startsWith("https://");
        return parse(file, isRemote ? download(file) : TextFile.bytes(Path.of(file)));
    }

    private static byte[] download(String url) throws IOException {
        Egress egress = Egress.ofProcess();
        URI address = URI.create(url);
        try (HttpClient client = egress.client(List.of())
                .followRedirects(HttpClient.Redirect.NORMAL)
                .connectTimeout(TIMEOUT)
                .build()) {
            HttpRequest request = egress.request(address).timeout(TIMEOUT).build();
            HttpResponse<InputStream> response = send(client, request, egress);
            try (InputStream body = response.body()) {
                if (response.statusCode() != HttpURLConnection.HTTP_OK) {
                    throw new IOException(egress.describe(address) + ": the server answered with the status "
                            + response.statusCode());
                }
                byte[] content = body.readNBytes(MOST_BYTES + 1);
                if (content.length > MOST_BYTES) {
                    throw new IOException(url + ": the content is larger than " + MOST_BYTES + " bytes");
                }
                return content;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(url + ": interrupted", e);
        }
    }

    private static HttpResponse<InputStream> send(HttpClient client, HttpRequest request, Egress egress)
            throws IOException, InterruptedException {
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofInputStream());
        } catch (IOException e) {
            throw new IOException(egress.describe(request.uri()) + ": " + Failures.text(e), e);
        }
    }

    /** As {@link #read}, for files that may contain only ConfigMaps. */
    public static List<Manifest> readConfigMaps(String file, InputStream standardInput) throws IOException {
        List<Manifest> manifests = read(file, standardInput);
        for (Manifest manifest : manifests) {
            if (!manifest.kind().equals("ConfigMap")) {
                throw new IllegalArgumentException(manifest + ": --configmap reads only ConfigMaps");
            }
        }
        return manifests;
    }

    /** As {@link #read}. @param source the name of the text in messages */
    static List<Manifest> parse(String source, byte[] text) {
        List<JsonNode> documents;
        try {
            documents = YamlDocuments.read(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(source + ", " + Failures.text(e), e);
        }
        List<Manifest> manifests = new ArrayList<>();
        for (int i = 0; i < documents.size(); i++) {
            if (!documents.get(i).isNull()) {
                add(source + (documents.size() == 1 ? "" : ", document " + (i + 1)), documents.get(i), manifests);
            }
        }
        if (manifests.isEmpty()) {
            throw new IllegalArgumentException(source + " contains no objects");
        }
        return manifests;
    }

    private static void add(String origin, JsonNode document, List<Manifest> to) {
        if (!(document instanceof ObjectNode object)) {
            throw new IllegalArgumentException(origin + ": this is not a Kubernetes object");
        }
        require(origin, object, "apiVersion");
        require(origin, object, "kind");
        JsonNode items = object.path("items");
        if (Json.text(object, "kind").endsWith("List") && items.isArray()) {
            for (int i = 0; i < items.size(); i++) {
                add(origin + ", item " + (i + 1), items.get(i), to);
            }
            return;
        }
        JsonNode metadata = object.path("metadata");
        if (Json.text(metadata, "name").isEmpty()
                && Json.text(metadata, "generateName").isEmpty()) {
            throw new IllegalArgumentException(
                    origin + ", " + Json.text(object, "kind") + ": metadata.name is missing");
        }
        to.add(new Manifest(origin, object));
    }

    private static void require(String origin, JsonNode object, String field) {
        if (Json.text(object, field).isEmpty()) {
            throw new IllegalArgumentException(origin + ": " + field + " is missing");
        }
    }
}
