package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.defaults.AppArmorAnnotations;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.PathOverlaps;
import dev.troupe.api.validation.networking.AddressWarnings;
import dev.troupe.api.validation.storage.StorageWarnings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Warnings about pods and pod templates. */
public final class PodWarnings {
    private static final Map<String, String> ANNOTATIONS = Map.of(
            "scheduler.alpha.kubernetes.io/critical-pod",
            "non-functional in v1.16+; use the \"priorityClassName\" field instead",
            "security.alpha.kubernetes.io/sysctls",
            "non-functional in v1.11+; use the \"sysctls\" field instead",
            "security.alpha.kubernetes.io/unsafe-sysctls",
            "non-functional in v1.11+; use the \"sysctls\" field instead");

    private static final Map<String, String> VOLUMES = Map.of(
            "photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+",
            "gitRepo", "deprecated in v1.11, and disabled by default in v1.33+",
            "scaleIO", "deprecated in v1.16, non-functional in v1.22+",
            "flocker", "deprecated in v1.22, non-functional in v1.25+",
            "storageos", "deprecated in v1.22, non-functional in v1.25+",
            "quobyte", "deprecated in v1.22, non-functional in v1.25+",
            "glusterfs", "deprecated in v1.25, non-functional in v1.26+",
            "cephfs", "deprecated in v1.28, non-functional in v1.31+",
            "rbd", "deprecated in v1.28, non-functional in v1.31+");

    private static final String SECCOMP = "seccomp.security.alpha.kubernetes.io/pod";
    private static final String CONTAINER_SECCOMP = "container.seccomp.security.alpha.kubernetes.io/";
    private static final String SECCOMP_MESSAGE = "non-functional in v1.27+; use the \"seccompProfile\" field instead";
    private static final String APP_ARMOR_MESSAGE = "deprecated since v1.30; use the \"appArmorProfile\" field instead";

    private final JsonNode spec;
    private final JsonNode annotations;
    private final @Nullable Path template;
    private final List<String> warnings;

    private PodWarnings(JsonNode pod, @Nullable Path template, List<String> warnings) {
        this.spec = Fields.object(pod, "spec");
        this.annotations = Fields.object(Fields.object(pod, "metadata"), "annotations");
        this.template = template;
        this.warnings = warnings;
    }

    /**
     * @param template the path of the pod's template, null for a pod
     */
    public static void check(JsonNode pod, @Nullable Path template, List<String> warnings) {
        new PodWarnings(pod, template, warnings).check();
    }

    /** Warnings about AppArmor annotations, which the {@code appArmorProfile} field replaces. */
    public static List<String> appArmorAnnotations(ObjectNode pod) {
        List<String> warnings = new ArrayList<>();
        for (String key : AppArmorAnnotations.deprecated(pod)) {
            warnings.add(Path.METADATA.child("annotations").key(key) + ": " + APP_ARMOR_MESSAGE);
        }
        return warnings;
    }

    private void check() {
        scheduling();
        Path at = root("metadata").child("annotations");
        for (Map.Entry<String, String> deprecated : ANNOTATIONS.entrySet()) {
            if (annotations.has(deprecated.getKey())) {
                warn(at.key(deprecated.getKey()), deprecated.getValue());
            }
        }
        volumes();
        duplicates("hostAliases", "ip");
        duplicates("imagePullSecrets", "name");
        fractions(spec, root("spec"), "overhead");
        if (annotations.has(SECCOMP) && !Fields.has(Fields.object(spec, "securityContext"), "seccompProfile")) {
            warn(at.key(SECCOMP), SECCOMP_MESSAGE);
        }
        containers(this::container);
        PortWarnings ports = new PortWarnings(warnings);
        containers(ports::check);
        containers(ports::names);
        if (Fields.number(spec, "terminationGracePeriodSeconds") < 0) {
            warn(
                    root("spec").child("terminationGracePeriodSeconds"),
                    "must be >= 0; negative values are invalid and will be treated as 1");
        }
        SchedulingWarnings.podAffinity(spec, root("spec"), warnings);
        AddressWarnings.pod(spec, root("spec"), warnings);
    }

    private Path root(String field) {
        return template == null ? Path.root(field) : template.child(field);
    }

    private void warn(Path path, String message) {
        warnings.add(path + ": " + message);
    }

    private void scheduling() {
        SchedulingWarnings.nodes(spec, root("spec"), warnings);
        SchedulingWarnings.spread(spec, root("spec"), warnings);
    }

    private void volumes() {
        int i = 0;
        for (JsonNode volume : Fields.list(spec, "volumes")) {
            Path at = root("spec").child("volumes").index(i++);
            for (Map.Entry<String, JsonNode> source : volume.properties()) {
                String message = VOLUMES.get(source.getKey());
                if (message != null) {
                    warn(at.child(source.getKey()), message);
                }
            }
            StorageWarnings.claimSpec(
                    Fields.object(Fields.object(Fields.object(volume, "ephemeral"), "volumeClaimTemplate"), "spec"),
                    at.child("ephemeral").child("volumeClaimTemplate").child("spec"),
                    warnings);
            PathOverlaps.check(volume, warnings);
        }
    }

    private void duplicates(String list, String field) {
        Set<String> seen = new HashSet<>();
        int i = 0;
        for (JsonNode item : Fields.list(spec, list)) {
            Path at = root("spec").child(list).index(i++).child(field);
            String value = Fields.text(item, field);
            if (!seen.add(value)) {
                warn(at, "duplicate " + field + " " + Errors.quote(value));
            }
            if (value.isEmpty() && field.equals("name")) {
                warn(at, "invalid empty name \"\"");
            }
        }
    }

    private void container(JsonNode container, Path path) {
        String name = Fields.text(container, "name");
        JsonNode context = Fields.object(container, "securityContext");
        Path at = root("metadata").child("annotations");
        if (annotations.has(CONTAINER_SECCOMP + name) && !Fields.has(context, "seccompProfile")) {
            warn(at.key(CONTAINER_SECCOMP + name), SECCOMP_MESSAGE);
        }
        String appArmor = AppArmorAnnotations.PREFIX + name;
        if (template != null && annotations.has(appArmor) && !Fields.has(context, "appArmorProfile")) {
            JsonNode ofPod = Fields.object(Fields.object(spec, "securityContext"), "appArmorProfile");
            if (!ofPod.equals(AppArmorAnnotations.profile(Fields.text(annotations, appArmor)))) {
                warn(at.key(appArmor), APP_ARMOR_MESSAGE);
            }
        }
        fractions(Fields.object(container, "resources"), path.child("resources"), "limits", "requests");
        variables(container, path);
    }

    private void fractions(JsonNode amounts, Path path, String... lists) {
        for (String resource : List.of("memory", "ephemeral-storage")) {
            for (String list : lists) {
                StorageWarnings.fraction(
                        Fields.object(amounts, list).path(resource),
                        path.child(list).key(resource),
                        warnings);
            }
        }
    }

    /** A variable may refer to an earlier one with the same name; otherwise the earlier one has no effect. */
    private void variables(JsonNode container, Path path) {
        Set<String> seen = new HashSet<>();
        int i = 0;
        for (JsonNode variable : Fields.list(container, "env")) {
            String name = Fields.text(variable, "name");
            String reference = "$(" + name + ")";
            String value = Fields.text(variable, "value");
            boolean builds =
                    value.contains(reference) && !value.equals(reference) && !Fields.has(variable, "valueFrom");
            if (!seen.add(name) && !builds) {
                warn(
                        path.child("env").index(i),
                        "hides previous definition of " + Errors.quote(name)
                                + ", which may be dropped when using apply");
            }
            i++;
        }
    }

    /** Adds the warnings for one container. */
    @FunctionalInterface
    private interface Visitor {
        void visit(JsonNode container, Path path);
    }

    private void containers(Visitor visitor) {
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            int i = 0;
            for (JsonNode container : Fields.list(spec, list)) {
                visitor.visit(container, root("spec").child(list).index(i++));
            }
        }
    }
}
