package dev.troupe.api.podsecurity;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Collects a pod's violations, with the texts of Kubernetes. */
final class Violations {
    private static final String[] LISTS = {"initContainers", "containers", "ephemeralContainers"};

    private final List<PodSecurityViolation> found = new ArrayList<>();
    private final JsonNode spec;
    private final PodSecurityVersion version;

    Violations(JsonNode spec, PodSecurityVersion version) {
        this.spec = spec;
        this.version = version;
    }

    /** Whether the level has the checks of this minor release of Kubernetes 1. */
    boolean since(int release) {
        return version.since(release);
    }

    /** Whether restrictions that Windows does not have are waived. */
    boolean isForWindows() {
        return since(25) && Json.text(spec.path("os"), "name").equals("windows");
    }

    /** Whether a user namespace of the pod's own waives restrictions: its root has no privileges on the host. */
    boolean hasOwnUsers() {
        return since(35) && !spec.path("hostUsers").asBoolean(true);
    }

    JsonNode spec() {
        return spec;
    }

    List<PodSecurityViolation> found() {
        return List.copyOf(found);
    }

    void add(String reason, String detail) {
        found.add(new PodSecurityViolation(reason, detail));
    }

    List<JsonNode> containers() {
        List<JsonNode> all = new ArrayList<>();
        for (String list : LISTS) {
            spec.path(list).forEach(all::add);
        }
        return all;
    }

    /** The names of the containers that match the condition. */
    List<String> containers(Predicate<JsonNode> condition) {
        return containers().stream()
                .filter(condition)
                .map(container -> Json.text(container, "name"))
                .toList();
    }

    static JsonNode security(JsonNode container) {
        return container.path("securityContext");
    }

    /** {@code container "a"} or {@code containers "a", "b"}. */
    static String named(String singular, Collection<String> names) {
        return (names.size() == 1 ? singular : singular + 's') + ' ' + quoted(names);
    }

    static String quoted(Collection<String> texts) {
        return texts.stream().distinct().map(text -> '"' + text + '"').collect(Collectors.joining(", "));
    }

    /** The pod and the containers that set a forbidden value, as text. */
    static String setters(boolean pod, List<String> containers) {
        List<String> setters = new ArrayList<>();
        if (pod) {
            setters.add("pod");
        }
        if (!containers.isEmpty()) {
            setters.add(named("container", containers));
        }
        return String.join(" and ", setters);
    }
}
