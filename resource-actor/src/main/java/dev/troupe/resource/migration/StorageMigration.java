package dev.troupe.resource.migration;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.Comparator;

/** Reads a StorageVersionMigration, and makes its next status. Reasons are those of Kubernetes. */
record StorageMigration(StoredObject object) {
    private static final String RUNNING = "Running";
    private static final String SUCCEEDED = "Succeeded";
    private static final String FAILED = "Failed";

    /** A webhook's error can be longer than a condition may be. */
    private static final int MAX_MESSAGE_CHARACTERS = 2_000;

    private static final Comparator<StoredObject> ORDER = Comparator.comparing(
                    (StoredObject each) -> each.metadata().creationTimestamp())
            .thenComparing(StoredObject::key);

    /** The resource to migrate, which for a custom kind is also the name of its definition. */
    String resource() {
        return group().isEmpty() ? plural() : plural() + '.' + group();
    }

    private String group() {
        return object.view().at("/spec/resource/group").asText();
    }

    private String plural() {
        return object.view().at("/spec/resource/resource").asText();
    }

    boolean isOfBuiltInKind() {
        return Kinds.builtIn().all().stream()
                .filter(kind -> kind.plural().equals(plural()))
                .anyMatch(kind -> kind.group().equals(group())
                        || kind.alsoServedAs().stream()
                                .anyMatch(alias -> alias.group().equals(group())));
    }

    boolean hasBegun() {
        return !object.view().at("/status/resourceVersion").asText().isEmpty();
    }

    boolean isOver() {
        return object.header().terminating()
                || Conditions.isTrue(object.view(), SUCCEEDED)
                || Conditions.isTrue(object.view(), FAILED);
    }

    /** Migrations of one resource run one after the other, because they share the condition of its definition. */
    boolean waitsFor(StorageMigration other) {
        return other.resource().equals(resource()) && !other.isOver() && ORDER.compare(other.object, object) < 0;
    }

    /** @param head the cluster's revision, which is recorded if the migration has not begun yet */
    ObjectNode running(String message, long head, Instant now) {
        ObjectNode next = begun(head);
        set(next, RUNNING, true, "MigrationRunning", message, now);
        return next;
    }

    ObjectNode succeeded(String message, long head, Instant now) {
        ObjectNode next = stopped(begun(head), now);
        set(next, SUCCEEDED, true, "StorageVersionMigrationSucceeded", message, now);
        return next;
    }

    ObjectNode failed(String message, Instant now) {
        ObjectNode next = stopped(object.tree(), now);
        set(next, FAILED, true, "StorageVersionMigrationFailed", message, now);
        return next;
    }

    private ObjectNode begun(long head) {
        ObjectNode next = object.tree();
        if (!hasBegun()) {
            Json.child(next, "status").put("resourceVersion", Long.toString(head));
        }
        return next;
    }

    private static ObjectNode stopped(ObjectNode next, Instant now) {
        set(next, RUNNING, false, "MigrationCompleted", "Migration completed", now);
        return next;
    }

    private static void set(ObjectNode next, String type, boolean value, String reason, String message, Instant now) {
        Conditions.set(Json.child(next, "status"), type, value, now)
                .put("reason", reason)
                .put("message", message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARACTERS)));
    }
}
