package dev.troupe.customresource.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import dev.troupe.customresource.Problems;
import dev.troupe.customresource.VersionSchema;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Rules for a whole definition.
 *
 * <p>Kubernetes checks its internal type. There, what all versions have in common stands once in the spec: an error in
 * the schema of the only version is at {@code spec.validation}, not at {@code spec.versions[0].schema}.
 */
final class DefinitionRules {
    private static final Path SPEC = Path.ROOT.child("spec");
    private static final List<String> SCOPES = List.of("Cluster", "Namespaced");

    private final Problems problems = new Problems();
    private final JsonNode old;
    private final ObjectNode next;
    private final JsonNode spec;
    private final JsonNode versions;

    private DefinitionRules(JsonNode old, ObjectNode next) {
        this.old = old;
        this.next = next;
        this.spec = next.path("spec");
        this.versions = spec.path("versions");
    }

    static List<FieldError> create(ObjectNode definition) {
        DefinitionRules rules = new DefinitionRules(MissingNode.getInstance(), definition);
        new NamesRules(rules.problems).name(definition);
        rules.spec();
        if (rules.versions
                .valueStream()
                .noneMatch(version -> version.path("storage").asBoolean())) {
            rules.problems.invalid(
                    Path.ROOT.child("status").child("storedVersions"),
                    NullNode.getInstance(),
                    "must have at least one stored version");
        }
        return rules.problems.toList();
    }

    static List<FieldError> update(ObjectNode old, ObjectNode next) {
        DefinitionRules rules = new DefinitionRules(old, next);
        rules.spec();
        rules.immutable();
        rules.storedVersions();
        return rules.problems.toList();
    }

    private void spec() {
        NamesRules names = new NamesRules(problems);
        names.group(Json.text(spec, "group"), SPEC.child("group"));
        String scope = Json.text(spec, "scope");
        if (scope.isEmpty()) {
            problems.required(SPEC.child("scope"), "");
        } else if (!SCOPES.contains(scope)) {
            problems.notSupported(SPEC.child("scope"), scope, SCOPES);
        }
        versions();
        names.names(spec.path("names"), SPEC.child("names"));
        parts();
        boolean established = Conditions.isTrue(old, "Established");
        String bundle = bundle(old);
        boolean trusted = established && (bundle.isEmpty() || ConversionRules.isReadable(bundle));
        new ConversionRules(problems).check(spec.path("conversion"), trusted, SPEC.child("conversion"));
        names.approval(old, next);
        boolean kept = old.path("spec").path("preserveUnknownFields").asBoolean();
        if (spec.path("preserveUnknownFields").asBoolean() && !kept) {
            problems.invalid(
                    SPEC.child("preserveUnknownFields"),
                    spec.path("preserveUnknownFields"),
                    "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema"
                            + " instead");
        }
    }

    private void versions() {
        Path place = SPEC.child("versions");
        Set<String> names = new HashSet<>();
        int stored = 0;
        for (int i = 0; i < versions.size(); i++) {
            JsonNode version = versions.path(i);
            String name = Json.text(version, "name");
            names.add(name);
            stored += version.path("storage").asBoolean() ? 1 : 0;
            problems.invalid(place.index(i).child("name"), name, NameRule.DNS_1035_LABEL.check(name));
            new VersionRules(problems).deprecation(version, place.index(i));
            if (!version.path("schema").path("openAPIV3Schema").isObject()) {
                problems.required(place.index(i).child("schema").child("openAPIV3Schema"), "");
            }
        }
        if (names.size() < versions.size()) {
            problems.invalid(place, versions, "must contain unique version names");
        }
        if (stored != 1) {
            problems.invalid(place, versions, "must have exactly one version marked as storage version");
        }
    }

    /** Checks schemas, subresources, columns and selectable fields; those that all versions share only once. */
    private void parts() {
        VersionRules rules = new VersionRules(problems);
        boolean anyStatus = IntStream.range(0, versions.size()).anyMatch(this::hasStatus);
        boolean common = isCommon("schema");
        for (int i = 0; i < (common ? Math.min(1, versions.size()) : versions.size()); i++) {
            JsonNode schema = versions.path(i).path("schema").path("openAPIV3Schema");
            Path place = common ? SPEC.child("validation") : place(i).child("schema");
            boolean status = common ? anyStatus : hasStatus(i);
            if (schema.isObject()) {
                VersionSchema.check(
                        schema, status, isUnchanged(versions.path(i)), place.child("openAPIV3Schema"), problems);
            }
        }
        for (int i = 0; i < versions.size(); i++) {
            JsonNode version = versions.path(i);
            if (i == 0 || !isCommon("subresources")) {
                rules.subresources(version.path("subresources"), place("subresources", i));
            }
            if (i == 0 || !isCommon("additionalPrinterColumns")) {
                rules.columns(version.path("additionalPrinterColumns"), place("additionalPrinterColumns", i));
            }
            if (i == 0 || !isCommon("selectableFields")) {
                JsonNode schema = version.path("schema").path("openAPIV3Schema");
                rules.selectableFields(version.path("selectableFields"), schema, place("selectableFields", i));
            }
        }
    }

    private boolean isUnchanged(JsonNode version) {
        return old.path("spec")
                .path("versions")
                .valueStream()
                .anyMatch(before -> Json.text(before, "name").equals(Json.text(version, "name"))
                        && before.path("schema").equals(version.path("schema")));
    }

    private boolean hasStatus(int version) {
        return versions.path(version).path("subresources").path("status").isObject();
    }

    /** Whether all versions have the same value in a field. */
    private boolean isCommon(String field) {
        return versions.valueStream()
                .allMatch(version -> version.path(field).equals(versions.path(0).path(field)));
    }

    private static Path place(int version) {
        return SPEC.child("versions").index(version);
    }

    private Path place(String field, int version) {
        return (isCommon(field) ? SPEC : place(version)).child(field);
    }

    private void immutable() {
        if (Conditions.isTrue(old, "Established")) {
            unchanged("scope");
            unchanged("names", "kind");
        }
        unchanged("group");
        unchanged("names", "plural");
    }

    private void unchanged(String... fields) {
        JsonNode before = old.path("spec");
        JsonNode after = spec;
        Path place = SPEC;
        for (String field : fields) {
            before = before.path(field);
            after = after.path(field);
            place = place.child(field);
        }
        if (!before.equals(after)) {
            problems.invalid(place, after, "field is immutable");
        }
    }

    /** Objects may still be stored in old versions, so these must stay. */
    private void storedVersions() {
        List<String> stored = Json.texts(old.path("status").path("storedVersions"));
        List<String> names = versions.valueStream()
                .map(version -> Json.text(version, "name"))
                .toList();
        for (int i = 0; i < stored.size(); i++) {
            String name = stored.get(i);
            if (!names.contains(name)) {
                problems.invalid(
                        Path.ROOT.child("status").child("storedVersions").index(i),
                        name,
                        "missing from spec.versions; " + name + " was previously a storage version, and must remain in"
                                + " spec.versions until a storage migration ensures no data remains persisted in "
                                + name + " and removes " + name + " from status.storedVersions");
            }
        }
    }

    private static String bundle(JsonNode definition) {
        JsonNode webhook = definition.path("spec").path("conversion").path("webhook");
        return Json.text(webhook.path("clientConfig"), "caBundle");
    }
}
