package dev.troupe.customresource.definition;

import static dev.troupe.customresource.Samples.definition;
import static dev.troupe.customresource.Samples.messages;
import static dev.troupe.customresource.Samples.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefinitionsTest {
    private static final String SCHEMA = """
            type: object
            properties:
              spec: {type: object, properties: {size: {type: integer}, name: {type: string}}}
              status: {type: object, properties: {size: {type: integer}}}
            """;

    /** The errors of a definition after a change of its spec. */
    private static List<String> errors(String change) {
        ObjectNode definition = definition(SCHEMA);
        merge(definition, object(change));
        return messages(Definitions.create(definition));
    }

    private static void merge(ObjectNode target, ObjectNode change) {
        change.properties().forEach(field -> {
            if (field.getValue() instanceof ObjectNode part && target.get(field.getKey()) instanceof ObjectNode old) {
                merge(old, part);
            } else {
                target.set(field.getKey(), field.getValue());
            }
        });
    }

    @Test
    void addsNamesAndConversion() {
        ObjectNode definition = object("""
                spec:
                  names: {kind: Widget}
                  conversion: {strategy: Webhook, webhook: {clientConfig: {service: {name: a, namespace: b}}}}
                """);
        Definitions.addDefaults(definition);
        assertThat(definition.at("/spec/names"))
                .isEqualTo(object("{kind: Widget, singular: widget, listKind: WidgetList}"));
        assertThat(definition
                        .at("/spec/conversion/webhook/clientConfig/service/port")
                        .asInt())
                .isEqualTo(443);
        assertThat(definition(SCHEMA).at("/spec/conversion")).isEqualTo(object("{strategy: None}"));
    }

    @Test
    void acceptsAUsualDefinition() {
        assertThat(errors("{}")).isEmpty();
    }

    @Test
    void checksNames() {
        assertThat(errors("{spec: {group: example, names: {shortNames: [W], listKind: Widget}}}"))
                .satisfiesExactly(
                        name -> assertThat(name)
                                .isEqualTo("metadata.name: Invalid value: \"widgets.example.com\": must be"
                                        + " spec.names.plural+\".\"+spec.group"),
                        group -> assertThat(group)
                                .isEqualTo("spec.group: Invalid value: \"example\": should be a domain with at least"
                                        + " one dot"),
                        shortName -> assertThat(shortName)
                                .startsWith("spec.names.shortNames[0]: Invalid value: \"W\": a DNS-1035 label must"),
                        listKind -> assertThat(listKind)
                                .isEqualTo("spec.names.listKind: Invalid value: \"Widget\": kind and listKind may not"
                                        + " be the same"));
    }

    @Test
    void requiresOneStorageVersionAndSchemas() {
        assertThat(errors("{spec: {scope: Global, versions: [{name: v1}, {name: v1}]}}"))
                .satisfiesExactly(
                        scope -> assertThat(scope)
                                .isEqualTo("spec.scope: Unsupported value: \"Global\": supported values: \"Cluster\","
                                        + " \"Namespaced\""),
                        first -> assertThat(first).isEqualTo("spec.versions[0].schema.openAPIV3Schema: Required value"),
                        second ->
                                assertThat(second).isEqualTo("spec.versions[1].schema.openAPIV3Schema: Required value"),
                        names -> assertThat(names).endsWith("must contain unique version names"),
                        stored ->
                                assertThat(stored).endsWith("must have exactly one version marked as storage version"),
                        status -> assertThat(status)
                                .isEqualTo(
                                        "status.storedVersions: Invalid value: null: must have at least one stored version"));
    }

    @Test
    void checksColumnsSubresourcesAndSelectableFields() {
        ObjectNode definition = definition(SCHEMA);
        merge((ObjectNode) definition.at("/spec/versions/0"), object("""
                additionalPrinterColumns: [{name: Size, type: int, jsonPath: spec.size}]
                subresources: {status: {}, scale: {specReplicasPath: .status.size, statusReplicasPath: .status.size}}
                selectableFields: [{jsonPath: .spec.size}, {jsonPath: .spec}, {jsonPath: .spec.other}, {jsonPath: .spec.size}]
                """));
        assertThat(messages(Definitions.create(definition)))
                .containsExactly(
                        "spec.subresources.scale.specReplicasPath: Invalid value: \".status.size\": should be a json path"
                                + " under .spec",
                        "spec.additionalPrinterColumns[0].type: Invalid value: \"int\": must be one of"
                                + " boolean,date,integer,number,string",
                        "spec.additionalPrinterColumns[0].JSONPath: Invalid value: \"spec.size\": must be a simple json"
                                + " path starting with .",
                        "spec.selectableFields[1].jsonPath: Invalid value: \".spec\": must point to a field of type"
                                + " string, boolean or integer. Enum string fields and strings with formats are allowed.",
                        "spec.selectableFields[2].jsonPath: Invalid value: \".spec.other\": is an invalid path: does not"
                                + " refer to a valid field",
                        "spec.selectableFields[3].jsonPath: Duplicate value: \".spec.size\"");
    }

    @Test
    void checksConversionWebhooks() {
        assertThat(errors("{spec: {conversion: {strategy: Webhook}}}"))
                .containsExactly(
                        "spec.conversion.webhookClientConfig: Required value: required when strategy is set to Webhook",
                        "spec.conversion.conversionReviewVersions: Required value");
        assertThat(errors("{spec: {conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v2],"
                        + " clientConfig: {url: 'http://a.example/x?y=1'}}}}}"))
                .containsExactly(
                        "spec.conversion.webhookClientConfig.url: Invalid value: \"http\": 'https' is the only allowed"
                                + " URL scheme; desired format: https://host[/path]",
                        "spec.conversion.webhookClientConfig.url: Invalid value: \"y=1\": query parameters are not"
                                + " permitted in the URL",
                        "spec.conversion.conversionReviewVersions: Invalid value: [\"v2\"]: must include at least one of"
                                + " v1, v1beta1");
    }

    @Test
    void protectsKubernetesGroups() {
        assertThat(errors("{metadata: {name: widgets.x.k8s.io}, spec: {group: x.k8s.io}}"))
                .containsExactly(
                        "metadata.annotations[api-approved.kubernetes.io]: Required value: protected groups must"
                                + " have approval annotation \"api-approved.kubernetes.io\", see"
                                + " https://github.com/kubernetes/enhancements/pull/1111");
        assertThat(errors("{metadata: {name: widgets.x.k8s.io, annotations: {api-approved.kubernetes.io:"
                        + " 'https://github.com/kubernetes/kubernetes/pull/1'}}, spec: {group: x.k8s.io}}"))
                .isEmpty();
    }

    @Test
    void namesAndStoredVersionsStay() {
        ObjectNode old = definition(SCHEMA);
        Definitions.recordStoredVersion(old);
        merge(old, object("{status: {conditions: [{type: Established, status: 'True'}]}}"));
        ObjectNode next = old.deepCopy();
        assertThat(Definitions.update(old, next)).isEmpty();

        merge(next, object("{spec: {scope: Cluster, names: {kind: Gadget}}}"));
        ((ObjectNode) next.at("/spec/versions/0")).put("name", "v2");
        assertThat(messages(Definitions.update(old, next)))
                .containsExactly(
                        "spec.scope: Invalid value: \"Cluster\": field is immutable",
                        "spec.names.kind: Invalid value: \"Gadget\": field is immutable",
                        "status.storedVersions[0]: Invalid value: \"v1\": missing from spec.versions; v1 was previously a"
                                + " storage version, and must remain in spec.versions until a storage migration ensures"
                                + " no data remains persisted in v1 and removes v1 from status.storedVersions");
        Definitions.recordStoredVersion(next);
        assertThat(next.at("/status/storedVersions")).hasToString("[\"v1\",\"v2\"]");
    }

    @Test
    void warnsAboutNewUnknownFormats() {
        ObjectNode old = definition("{type: object, properties: {a: {type: string, format: colour}}}");
        ObjectNode next = definition("""
                type: object
                properties:
                  a: {type: string, format: colour}
                  b: {type: integer, format: int16}
                  c: {type: string, format: date-time}
                """);
        assertThat(Definitions.warnings(null, old)).containsExactly("unrecognized format \"colour\"");
        assertThat(Definitions.warnings(old, next)).containsExactly("unrecognized format \"int16\"");
    }
}
