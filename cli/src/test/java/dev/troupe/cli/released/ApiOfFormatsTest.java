package dev.troupe.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.openapi.OpenApiDocuments;
import java.io.IOException;
import java.io.InputStream;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** Every path, verb and field of the last release's API still exists. */
class ApiOfFormatsTest {

    @Test
    void everyPathVerbAndFieldIsStillThere() throws IOException {
        TreeSet<String> then;
        try (InputStream in = new GZIPInputStream(new StoredData(7).open("openapi-v2.json.gz"))) {
            then = interfaces(Json.read(in.readAllBytes()));
        }
        assertThat(then).hasSizeGreaterThan(1_000);
        then.removeAll(interfaces(Json.read(OpenApiDocuments.builtIn().v2())));
        assertThat(then).isEmpty();
    }

    private static TreeSet<String> interfaces(JsonNode document) {
        TreeSet<String> all = new TreeSet<>();
        document.path("paths")
                .properties()
                .forEach(path ->
                        path.getValue().fieldNames().forEachRemaining(verb -> all.add(verb + " " + path.getKey())));
        document.path("definitions")
                .properties()
                .forEach(type -> type.getValue()
                        .path("properties")
                        .properties()
                        .forEach(field ->
                                all.add(type.getKey() + "." + field.getKey() + ": " + kind(field.getValue()))));
        return all;
    }

    private static String kind(JsonNode field) {
        return field.has("$ref")
                ? field.path("$ref").asText()
                : field.path("type").asText();
    }
}
