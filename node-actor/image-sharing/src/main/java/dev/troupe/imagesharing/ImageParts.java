package dev.troupe.imagesharing;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The blobs of an offer.
 *
 * @param config its digest is the image's id
 * @param platform of the manifest, such as {@code linux/amd64}; empty if no index names one
 */
record ImageParts(Offer offer, OfferedBlob config, List<OfferedBlob> layers, String platform) {
    /** The limit of containerd. */
    static final int MAX_MANIFEST_BYTES = 4 << 20;

    /** Gives the verified content of an index or a manifest. */
    interface Reader {
        byte[] read(OfferedBlob blob) throws IOException;
    }

    static ImageParts of(Offer offer, Reader reader) throws IOException {
        String platform = offer.root().equals(offer.manifest())
                ? ""
                : read(offer.root(), reader)
                        .path("manifests")
                        .valueStream()
                        .filter(entry -> OfferedBlob.of(entry).equals(offer.manifest()))
                        .map(entry -> platform(entry.path("platform")))
                        .findFirst()
                        .orElseThrow(() -> new IOException("the index does not list the manifest"));
        JsonNode manifest = read(offer.manifest(), reader);
        List<OfferedBlob> layers =
                manifest.path("layers").valueStream().map(OfferedBlob::of).toList();
        return new ImageParts(offer, OfferedBlob.of(manifest.path("config")), layers, platform);
    }

    static JsonNode read(OfferedBlob document, Reader reader) throws IOException {
        if (document.size() > MAX_MANIFEST_BYTES) {
            throw new IOException("a manifest has " + document.size() + " bytes, more than " + MAX_MANIFEST_BYTES);
        }
        return Json.read(reader.read(document));
    }

    private static String platform(JsonNode platform) {
        return Stream.of("os", "architecture", "variant")
                .map(part -> Json.text(platform, part))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("/"));
    }

    String id() {
        return config.digest();
    }

    List<OfferedBlob> all() {
        return Stream.concat(Stream.of(offer.root(), offer.manifest(), config), layers.stream())
                .distinct()
                .toList();
    }
}
