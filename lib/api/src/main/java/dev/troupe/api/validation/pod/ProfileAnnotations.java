package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.defaults.AppArmorAnnotations;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.FilePaths;
import dev.troupe.api.validation.common.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rules for the deprecated annotations with the AppArmor and seccomp profiles of a pod or a template.
 *
 * <p>Earlier releases stored templates without this check, and their workloads must go on. So an update may keep errors,
 * and objects that a controller makes from a template are not checked again.
 */
public final class ProfileAnnotations {
    private static final String POD_SECCOMP = "seccomp.security.alpha.kubernetes.io/pod";
    private static final String CONTAINER_SECCOMP = "container.seccomp.security.alpha.kubernetes.io/";
    private static final String LOCAL = "localhost/";
    private static final Set<String> SECCOMP_PROFILES = Set.of("runtime/default", "docker/default", "unconfined");
    private static final Set<String> APP_ARMOR_PROFILES = Set.of("", "runtime/default", "unconfined");

    private record Container(JsonNode tree, Path path) {}

    private final JsonNode pod;
    private final Path annotations;
    private final Path spec;
    private final Errors errors = new Errors();

    private ProfileAnnotations(JsonNode pod, Path annotations, Path spec) {
        this.pod = pod;
        this.annotations = annotations;
        this.spec = spec;
    }

    /** The errors in {@code next} that {@code old} does not have. */
    public static List<FieldError> added(KindDefinition kind, JsonNode old, JsonNode next) {
        List<FieldError> errors = check(kind, next);
        if (errors.isEmpty()) {
            return errors;
        }
        List<FieldError> added = new ArrayList<>(errors);
        added.removeAll(check(kind, old));
        return added;
    }

    public static List<FieldError> check(KindDefinition kind, JsonNode object) {
        List<String> place = kind.fields().podTemplate();
        if (place == null || isControlled(object)) {
            return List.of();
        }
        JsonNode pod = object;
        for (String field : place) {
            pod = pod.path(field);
        }
        if (place.isEmpty()) {
            return new ProfileAnnotations(pod, Path.METADATA.child("annotations"), Path.SPEC).check();
        }
        Path template = Path.root(String.join(".", place));
        return new ProfileAnnotations(pod, template.child("annotations"), template.child("spec")).check();
    }

    private static boolean isControlled(JsonNode object) {
        for (JsonNode owner : Fields.list(Fields.object(object, "metadata"), "ownerReferences")) {
            if (Fields.flag(owner, "controller")) {
                return true;
            }
        }
        return false;
    }

    private List<FieldError> check() {
        for (Map.Entry<String, JsonNode> annotation : Fields.entries(Fields.object(pod, "metadata"), "annotations")) {
            String key = annotation.getKey();
            if (key.startsWith(AppArmorAnnotations.PREFIX)) {
                appArmor(key, Fields.text(annotation.getValue()));
            } else if (key.equals(POD_SECCOMP) || key.startsWith(CONTAINER_SECCOMP)) {
                seccomp(annotations.child(key), Fields.text(annotation.getValue()));
            }
        }
        return errors.toList();
    }

    private void seccomp(Path path, String profile) {
        if (profile.startsWith(LOCAL)) {
            FilePaths.descending(profile.substring(LOCAL.length()), path, errors);
        } else if (!SECCOMP_PROFILES.contains(profile)) {
            errors.invalid(path, profile, "must be a valid seccomp profile");
        }
    }

    private void appArmor(String key, String profile) {
        String name = key.substring(AppArmorAnnotations.PREFIX.length());
        Container container = containers().get(name);
        if (container == null) {
            errors.invalid(annotations.key(key), name, "container not found");
        } else {
            sameAsField(container, profile);
        }
        if (!APP_ARMOR_PROFILES.contains(profile) && !profile.startsWith(LOCAL)) {
            errors.invalid(annotations.key(key), profile, "invalid AppArmor profile name: " + Errors.quote(profile));
        }
    }

    private void sameAsField(Container container, String annotation) {
        JsonNode own = container.tree().at("/securityContext/appArmorProfile");
        JsonNode field = own.isObject() ? own : pod.at("/spec/securityContext/appArmorProfile");
        JsonNode annotated = AppArmorAnnotations.profile(annotation);
        Path path = container.path().child("securityContext").child("appArmorProfile");
        if (!field.isObject()) {
            return;
        }
        if (annotated == null || !annotated.path("type").equals(field.path("type"))) {
            errors.forbidden(path.child("type"), "apparmor type in annotation and field must match");
        } else if (!Fields.text(annotated, "localhostProfile").equals(Fields.text(field, "localhostProfile"))) {
            errors.forbidden(path.child("localhostProfile"), "apparmor profile in annotation and field must match");
        }
    }

    private Map<String, Container> containers() {
        Map<String, Container> byName = new HashMap<>();
        for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
            int i = 0;
            for (JsonNode container : Fields.list(Fields.object(pod, "spec"), list)) {
                byName.put(
                        Fields.text(container, "name"),
                        new Container(container, spec.child(list).index(i++)));
            }
        }
        return byName;
    }
}
