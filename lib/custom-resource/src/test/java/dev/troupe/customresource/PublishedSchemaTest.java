package dev.troupe.customresource;

import static dev.troupe.customresource.Samples.definition;
import static dev.troupe.customresource.Samples.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublishedSchemaTest {
    /** The schema without the fields that all kinds have. */
    private static ObjectNode published(String schema, boolean v2) {
        ObjectNode published = PublishedSchema.of(definition(schema), "v1", v2);
        assertThat(published.remove("x-kubernetes-group-version-kind"))
                .hasToString("[{\"group\":\"example.com\",\"kind\":\"Widget\",\"version\":\"v1\"}]");
        if (published.path("properties") instanceof ObjectNode properties) {
            properties.remove(List.of("apiVersion", "kind", "metadata"));
        }
        return published;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {a: {type: string}}} | {type: object}
            {type: object, properties: {a: {type: string, oneOf: [{pattern: a}, {pattern: b}]}}} | {type: object, properties: {a: {type: string}}}
            {type: object, properties: {a: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}]}}} | {type: object, properties: {a: {x-kubernetes-int-or-string: true}}}
            {type: object, properties: {a: {type: object, x-kubernetes-preserve-unknown-fields: true}}} | {type: object, properties: {a: {x-kubernetes-preserve-unknown-fields: true}}}
            {type: object, required: [a, b], properties: {a: {type: object, nullable: true, properties: {c: {type: string}}}, b: {type: string}}} | {type: object, required: [b], properties: {a: {}, b: {type: string}}}
            """)
    void version2HasOnlyWhatKubectlUnderstands(String schema, String expected) {
        assertThat(published(schema, true)).isEqualTo(object(expected));
    }

    @Test
    void version3HasAllKeywords() {
        String schema = "{type: object, properties: {a: {type: string, nullable: true, not: {pattern: b}}}}";
        assertThat(published(schema, false)).isEqualTo(object(schema));
        assertThat(published("{type: object, properties: {a: {x-kubernetes-int-or-string: true}}}", false)
                        .at("/properties/a/anyOf"))
                .hasToString("[{\"type\":\"integer\"},{\"type\":\"string\"}]");
    }

    @Test
    void objectsHaveMetadata() {
        ObjectNode v3 = PublishedSchema.of(definition("{type: object}"), "v1", false);
        assertThat(v3.at("/properties/kind/type").asText()).isEqualTo("string");
        assertThat(v3.at("/properties/metadata/allOf/0/$ref").asText())
                .isEqualTo("#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta");
        ObjectNode v2 = PublishedSchema.of(
                definition("{type: object, properties: {t: {type: object, x-kubernetes-embedded-resource: true,"
                        + " properties: {spec: {type: object}}}}}"),
                "v1",
                true);
        assertThat(v2.at("/properties/metadata/$ref").asText())
                .isEqualTo("#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta");
        assertThat(v2.at("/properties/t/required")).hasToString("[\"kind\",\"apiVersion\"]");
    }

    @Test
    void listsReferToTheKind() {
        ObjectNode list = PublishedSchema.list(definition("{type: object}"), "v1", false);
        assertThat(list.at("/properties/items/items/$ref").asText())
                .isEqualTo("#/components/schemas/com.example.v1.Widget");
        assertThat(list.at("/x-kubernetes-group-version-kind/0/kind").asText()).isEqualTo("WidgetList");
    }
}
