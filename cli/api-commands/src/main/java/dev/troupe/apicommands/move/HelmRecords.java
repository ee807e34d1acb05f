package dev.troupe.apicommands.move;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.codec.ManifestDocument;
import dev.troupe.api.view.ObjectMetaView;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/** What Helm's own records say that its releases contain. Anybody who may write an object can give it Helm's marks. */
final class HelmRecords {
    private static final int MAX_RECORD_BYTES = 64 << 20;

    private final Set<Entry> entries = new HashSet<>();
    private final Map<FoundObject, String> unreadable = new LinkedHashMap<>();

    /** @param release {@code namespace/name} */
    private record Entry(String release, String id) {}

    HelmRecords(List<FoundObject> all, List<String> namespaces) {
        for (FoundObject record : all) {
            if (record.isReleaseRecord() && namespaces.contains(record.namespace())) {
                try {
                    JsonNode release = release(record);
                    // Flux can keep the record in another namespace than the release's.
                    String home = Json.text(release, "namespace");
                    add(namespaces.contains(home) ? home : record.namespace(), release);
                } catch (IOException | IllegalArgumentException e) {
                    unreadable.put(record, Failures.text(e));
                }
            }
        }
    }

    /** Helm encodes a release in base64, and a Secret does so once more. */
    private static JsonNode release(FoundObject record) throws IOException {
        byte[] bytes = Base64.getDecoder().decode(Json.text(record.tree().path("data"), "release"));
        if (record.is("Secret")) {
            bytes = Base64.getDecoder().decode(bytes);
        }
        try (InputStream json = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return Json.mapper().readTree(json.readNBytes(MAX_RECORD_BYTES));
        }
    }

    private void add(String namespace, JsonNode release) {
        String name = namespace + '/' + Json.text(release, "name");
        byte[] manifest = Json.text(release, "manifest").getBytes(StandardCharsets.UTF_8);
        for (ManifestDocument document : ManifestDocument.parse("its manifest", manifest)) {
            ObjectMetaView metadata = ObjectMetaView.of(document.object());
            String kind = Json.text(document.object(), "kind");
            // A manifest does not tell whether its kind has namespaces.
            entries.add(new Entry(name, kind + ' ' + metadata.namespace() + '/' + metadata.name()));
            entries.add(new Entry(name, kind + " /" + metadata.name()));
        }
    }

    /** Whether an object outside the namespaces names a release in them, and a record of that release lists the object. */
    boolean confirm(FoundObject object) {
        return entries.contains(new Entry(object.release(), object.id()));
    }

    /** The records that confirm nothing, with the causes. */
    Map<FoundObject, String> unreadable() {
        return unreadable;
    }
}
