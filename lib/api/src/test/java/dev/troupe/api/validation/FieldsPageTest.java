package dev.troupe.api.validation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.gates.GatedFields;
import dev.troupe.api.schema.Schema;
import dev.troupe.api.schema.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The manual's page of fields is complete, and the fields that it lists as left out are left out. */
class FieldsPageTest {
    private static final Pattern EXCEPTION =
            Pattern.compile("\\| `([\\w.]+)`: ([\\w, ]+) \\| (left out|not started|no effect) \\| .+ \\|");
    private static final Pattern DONE = Pattern.compile("- `([\\w.]+)`: (.+)");
    private static final Set<String> NOT_SPEC = Set.of("apiVersion", "kind", "metadata", "status");

    /** A resource, and the spec of an object with the field. */
    private static final Map<String, Map.Entry<String, String>> LEFT_OUT = Map.ofEntries(
            Map.entry("core.v1.PodSpec.schedulingGroup", Map.entry("pods", "schedulingGroup: {podGroupName: a}")),
            Map.entry(
                    "core.v1.Lifecycle.stopSignal",
                    Map.entry("pods", "containers: [{name: a, lifecycle: {stopSignal: SIGUSR1}}]")),
            Map.entry(
                    "resource.v1.Device.nodeAllocatableResourceMappings",
                    Map.entry(
                            "resourceslices.resource.k8s.io",
                            "devices: [{nodeAllocatableResourceMappings: {cpu: {capacityKey: a}}}]")),
            Map.entry("resource.v1.DeviceAttribute.bools", attribute("bools: [true]")),
            Map.entry("resource.v1.DeviceAttribute.ints", attribute("ints: [1]")),
            Map.entry("resource.v1.DeviceAttribute.strings", attribute("strings: [b]")),
            Map.entry("resource.v1.DeviceAttribute.versions", attribute("versions: [1.0.0]")),
            Map.entry("coordination.v1.LeaseSpec.strategy", Map.entry("leases.coordination.k8s.io", "strategy: a")),
            Map.entry(
                    "coordination.v1.LeaseSpec.preferredHolder",
                    Map.entry("leases.coordination.k8s.io", "preferredHolder: a")));

    /** A pod's spec, or a part of its container, with fields that are stored and ignored. */
    private static final Map<String, String> ACCEPTED = Map.ofEntries(
            Map.entry(
                    "core.v1.PodSecurityContext.seLinuxChangePolicy",
                    "securityContext: {seLinuxChangePolicy: Recursive}"),
            Map.entry(
                    "core.v1.PodSecurityContext.windowsOptions",
                    "securityContext: {windowsOptions: {runAsUserName: a}}"),
            Map.entry(
                    "core.v1.SecurityContext.windowsOptions",
                    "container: {securityContext: {windowsOptions: {runAsUserName: a}}}"));

    private static final Map<String, String> EXCEPTIONS = new TreeMap<>();
    private static final Set<String> ALL = new TreeSet<>();

    private static Map.Entry<String, String> attribute(String value) {
        return Map.entry("resourceslices.resource.k8s.io", "devices: [{attributes: {a: {" + value + "}}}]");
    }

    @BeforeAll
    static void read() throws IOException {
        for (String line : Files.readAllLines(Path.of("..", "..", "docs", "reference/fields.md"))) {
            Matcher exception = EXCEPTION.matcher(line);
            Matcher done = DONE.matcher(line);
            if (exception.matches()) {
                for (String field : exception.group(2).split(", ", -1)) {
                    EXCEPTIONS.put(exception.group(1) + "." + field, exception.group(3));
                }
            } else if (done.matches()) {
                for (String field : done.group(2).split(", ", -1)) {
                    assertThat(ALL.add(done.group(1) + "." + field))
                            .as(line + ": " + field)
                            .isTrue();
                }
            }
        }
        assertThat(ALL).doesNotContainAnyElementsOf(EXCEPTIONS.keySet());
        ALL.addAll(EXCEPTIONS.keySet());
    }

    @Test
    void everyFieldIsOnThePage() {
        assertThat(fields())
                .filteredOn(field -> !ALL.contains(field))
                .as("missing")
                .isEmpty();
        assertThat(fields()).containsAll(ALL);
    }

    private static Set<String> listed(String support) {
        return EXCEPTIONS.entrySet().stream()
                .filter(entry -> entry.getValue().equals(support))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    @Test
    void whatIsToBeLeftOutIsWithAWarning() {
        assertThat(LEFT_OUT.keySet()).isEqualTo(listed("left out"));
        LEFT_OUT.forEach((field, sample) -> {
            String name = field.substring(field.lastIndexOf('.') + 1);
            ObjectNode object = Manifests.object("{spec: {" + sample.getValue() + "}}");
            assertThat(GatedFields.drop(Kinds.builtIn().get(sample.getKey()), null, object))
                    .as(field)
                    .singleElement()
                    .asString()
                    .contains(name);
            assertThat(object.findValue(name)).as(field).isNull();
        });
    }

    @Test
    void fieldsOfPodsWithoutEffectAreAccepted() {
        assertThat(listed("no effect")).containsAll(ACCEPTED.keySet());
        ACCEPTED.forEach((field, spec) ->
                assertThat(Manifests.create(pod(spec))).as(field).isEmpty());
    }

    private static ObjectNode pod(String spec) {
        ObjectNode pod = Manifests.pod();
        ObjectNode changes = Manifests.object("{" + spec + "}");
        if (changes.remove("container") instanceof ObjectNode container) {
            ((ObjectNode) pod.at("/spec/containers/0")).setAll(container);
        }
        ((ObjectNode) pod.get("spec")).setAll(changes);
        return pod;
    }

    /** The fields of all types in specs, without those that only occur in exceptions. */
    private static Set<String> fields() {
        Set<String> fields = new TreeSet<>();
        Deque<Schema> open = new ArrayDeque<>();
        for (KindDefinition kind : Kinds.builtIn().all()) {
            open.add(Objects.requireNonNull(Schemas.builtIn().find(kind.schema())));
        }
        List<Schema> kinds = List.copyOf(open);
        Set<String> seen = new HashSet<>();
        while (!open.isEmpty()) {
            Schema type = open.remove();
            if (!seen.add(type.name()) || type.name().endsWith(".ObjectMeta")) {
                continue;
            }
            String name = type.name().replaceFirst("^io\\.k8s\\.(api|.*\\.pkg\\.apis)\\.", "");
            type.properties().forEach((field, schema) -> {
                if (kinds.contains(type) && NOT_SPEC.contains(field)) {
                    return;
                }
                fields.add(name + "." + field);
                Schema inner = schema;
                while (inner.items() != null) {
                    inner = Objects.requireNonNull(inner.items());
                }
                if (inner.type() == Schema.Type.OBJECT && !EXCEPTIONS.containsKey(name + "." + field)) {
                    open.add(inner);
                }
            });
        }
        return fields;
    }
}
