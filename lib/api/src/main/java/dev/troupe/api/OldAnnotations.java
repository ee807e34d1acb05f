package dev.troupe.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Settings in annotations, most of which have become fields. Older manifests still use them, and Kubernetes obeys. */
public final class OldAnnotations {
    /** The annotation of a PersistentVolume or a claim that {@code storageClassName} has replaced. */
    public static final String STORAGE_CLASS = "volume.beta.kubernetes.io/storage-class";
    /** The annotation of a PersistentVolume that {@code mountOptions} has replaced. */
    public static final String MOUNT_OPTIONS = "volume.beta.kubernetes.io/mount-options";
    /** The annotation of a Service that {@code loadBalancerSourceRanges} has replaced. */
    public static final String SOURCE_RANGES = "service.beta.kubernetes.io/load-balancer-source-ranges";

    private static final String GROUP = "pv.beta.kubernetes.io/gid";

    private OldAnnotations() {}

    /** The group that containers get with a PersistentVolume; null for none. As in Kubernetes, other texts are ignored. */
    public static @Nullable Long group(JsonNode volume) {
        String annotated = find(volume, GROUP);
        return annotated != null && annotated.matches("[0-9]{1,10}") && Long.parseLong(annotated) <= Integer.MAX_VALUE
                ? Long.valueOf(annotated)
                : null;
    }

    /** Whether a claim names a class, which may be the empty one. Otherwise it gets the default class. */
    public static boolean hasStorageClass(JsonNode claim) {
        return find(claim, STORAGE_CLASS) != null || claim.path("spec").hasNonNull("storageClassName");
    }

    /** The class of a PersistentVolume or a claim; empty for none. The annotation overrides the field. */
    public static String storageClass(JsonNode object) {
        String annotated = find(object, STORAGE_CLASS);
        return annotated == null ? Json.text(object.path("spec"), "storageClassName") : annotated;
    }

    /** The options for mounts of a PersistentVolume. The annotation overrides the field. */
    public static List<String> mountOptions(JsonNode volume) {
        String annotated = find(volume, MOUNT_OPTIONS);
        return annotated == null ? Json.texts(volume.at("/spec/mountOptions")) : split(annotated);
    }

    /** The networks in a Service's annotation. They count only if the field has none. */
    public static List<String> sourceRanges(JsonNode service) {
        String annotated = find(service, SOURCE_RANGES);
        return annotated == null ? List.of() : split(annotated);
    }

    /** The value of an annotation; null if the object does not have it. */
    public static @Nullable String find(JsonNode object, String name) {
        JsonNode value = object.path("metadata").path("annotations").path(name);
        return value.isTextual() ? value.asText() : null;
    }

    private static List<String> split(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** Whether an update changes an annotation. Only then is it checked: older versions have stored any value. */
    public static boolean differs(JsonNode old, JsonNode next, String annotation) {
        return !Objects.equals(find(old, annotation), find(next, annotation));
    }
}
