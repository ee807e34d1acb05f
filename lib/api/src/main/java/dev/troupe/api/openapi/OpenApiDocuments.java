package dev.troupe.api.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The OpenAPI documents of the built-in kinds. The build generates them. They are read from the classpath for each
 * request to save memory, because clients cache them.
 */
public final class OpenApiDocuments {
    private static final OpenApiDocuments BUILT_IN = new OpenApiDocuments();

    /** The hash of each group version's document, by its path. */
    private final Map<String, String> hashes;

    private OpenApiDocuments() {
        Map<String, String> read = new TreeMap<>();
        new String(required("v3.txt"), StandardCharsets.UTF_8).lines().forEach(line -> {
            int space = line.indexOf(' ');
            read.put(line.substring(0, space), line.substring(space + 1));
        });
        hashes = Collections.unmodifiableMap(read);
    }

    public static OpenApiDocuments builtIn() {
        return BUILT_IN;
    }

    /** The response of {@code /openapi/v3}: the group versions and the URLs of their documents. */
    public byte[] v3Index() {
        ObjectNode index = Json.object();
        ObjectNode paths = index.putObject("paths");
        hashes.forEach((path, hash) ->
                paths.putObject(path).put("serverRelativeURL", "/openapi/v3/" + path + "?hash=" + hash));
        return Json.write(index);
    }

    /**
     * One group version's document as JSON.
     *
     * @param groupVersionPath {@code api/v1}, {@code apis/apps/v1}
     * @return the document, or null if there is none
     */
    public byte @Nullable [] v3(String groupVersionPath) {
        byte[] compressed = v3Gzip(groupVersionPath);
        return compressed == null ? null : unzip(compressed);
    }

    /** As {@link #v3}, compressed with gzip, for clients that accept it. */
    public byte @Nullable [] v3Gzip(String groupVersionPath) {
        return hashes.containsKey(groupVersionPath) ? required("v3/" + groupVersionPath + ".json.gz") : null;
    }

    /** The response of {@code /openapi/v2}, as JSON. */
    public byte[] v2() {
        return unzip(v2Gzip());
    }

    /** The schemas of {@link #v2} in the protobuf format that kubectl prefers. */
    public byte[] v2Protobuf() {
        return protobuf(v2());
    }

    /** The schemas of a document in version 2 in this format. */
    public static byte[] protobuf(byte[] v2) {
        return ProtobufDocument.write(Json.read(v2));
    }

    /** As {@link #v2}, compressed with gzip. */
    public byte[] v2Gzip() {
        return required("v2.json.gz");
    }

    private static byte[] unzip(byte[] compressed) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] required(String name) {
        try (InputStream in = OpenApiDocuments.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing: was the module built by Maven?");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
