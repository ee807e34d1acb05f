package dev.troupe.api.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.TroupeAnnotations;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The metadata of an object of any kind, or of a template. */
public final class ObjectMetaView {
    /** The field manager of HorizontalPodAutoscalers. They set no other field of a workload than its replicas. */
    public static final String AUTOSCALER_MANAGER = "horizontal-pod-autoscaler";

    private final JsonNode tree;

    ObjectMetaView(JsonNode tree) {
        this.tree = tree;
    }

    /** Returns the metadata of an object. Pass the whole object, not its field {@code metadata}. */
    public static ObjectMetaView of(JsonNode object) {
        return new ObjectMetaView(object.path("metadata"));
    }

    public String name() {
        return Json.text(tree, "name");
    }

    /** The prefix from which the name was generated, or empty. */
    public String generateName() {
        return Json.text(tree, "generateName");
    }

    public String namespace() {
        return Json.text(tree, "namespace");
    }

    public String uid() {
        return Json.text(tree, "uid");
    }

    /** Returns the resourceVersion. It is empty for a stored object, which keeps its revision beside its text. */
    public String resourceVersion() {
        return Json.text(tree, "resourceVersion");
    }

    public long generation() {
        return tree.path("generation").asLong();
    }

    /** Returns the time of creation, or the epoch if the object is not created yet. */
    public Instant creationTimestamp() {
        return Objects.requireNonNullElse(ViewFields.time(tree.path("creationTimestamp")), Instant.EPOCH);
    }

    /** Returns the time of creation as RFC 3339 in UTC. These strings sort like their times, so they need no parsing. */
    public String creationTimestampText() {
        return Json.text(tree, "creationTimestamp");
    }

    public @Nullable Instant deletionTimestamp() {
        return ViewFields.time(tree.path("deletionTimestamp"));
    }

    /** Returns whether the object has a {@link #deletionTimestamp}. */
    public boolean isTerminating() {
        return tree.hasNonNull("deletionTimestamp");
    }

    public long deletionGracePeriodSeconds() {
        return tree.path("deletionGracePeriodSeconds").asLong();
    }

    public Map<String, String> labels() {
        return ViewFields.strings(tree.path("labels"));
    }

    public Map<String, String> annotations() {
        return ViewFields.strings(tree.path("annotations"));
    }

    /** Returns the value of an annotation, or an empty string if it is absent. */
    public String annotation(String key) {
        return Json.text(tree.path("annotations"), key);
    }

    /** Returns one of Troupe's annotations that users set, as {@link TroupeAnnotations#value} reads it. */
    public String setting(String key) {
        return TroupeAnnotations.value(key, annotation(key));
    }

    public List<String> finalizers() {
        return ViewFields.list(tree.path("finalizers"), JsonNode::asText);
    }

    public List<OwnerReferenceView> ownerReferences() {
        return ViewFields.list(tree.path("ownerReferences"), OwnerReferenceView::new);
    }

    /** Returns the names of the field managers that own any field. */
    public List<String> managers() {
        return ViewFields.list(tree.path("managedFields"), entry -> Json.text(entry, "manager"));
    }

    public ObjectNode copyLabels() {
        return ViewFields.copyObject(tree.path("labels"));
    }

    public ObjectNode copyAnnotations() {
        return ViewFields.copyObject(tree.path("annotations"));
    }
}
