package dev.troupe.resource.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;

/**
 * The CustomResourceDefinition whose objects are migrated. Each patch of its status is valid only for this revision, so
 * {@code storedVersions} cannot shrink after the storage version has changed again.
 */
record MigratedDefinition(StoredObject object) {
    private static final String CONDITION = "StorageMigrating";

    boolean isServed() {
        return Conditions.isTrue(object.view(), "Established")
                && !object.header().terminating();
    }

    boolean hasSameSpec(MigratedDefinition other) {
        return object.header().uid().equals(other.object.header().uid()) && generation() == other.generation();
    }

    FeedFilter allObjects() {
        return FeedFilter.of(object.key().name());
    }

    /** Selects the objects that are stored in another version than the storage version. */
    FeedFilter outdatedObjects() {
        String apiVersion = object.view().at("/spec/group").asText() + '/' + storageVersion();
        return allObjects().matching(each -> !each.apiVersion().equals(apiVersion));
    }

    /** Whether its condition says that this migration runs for this generation. */
    boolean announces(String migration) {
        JsonNode condition = Conditions.find(object.view(), CONDITION);
        return Json.text(condition, "message").equals(announcement(migration))
                && condition.path("observedGeneration").asLong() == generation();
    }

    ObjectNode running(String migration, Instant now) {
        return patch(true, "MigrationRunning", announcement(migration), now);
    }

    ObjectNode succeeded(Instant now) {
        ObjectNode patch = patch(
                false,
                "MigrationSucceeded",
                "The migration has succeeded and the stored versions have been updated",
                now);
        Json.child(patch, "status").putArray("storedVersions").add(storageVersion());
        return patch;
    }

    ObjectNode failed(Instant now) {
        return patch(false, "MigrationFailed", "The migration has failed", now);
    }

    private static String announcement(String migration) {
        return "Migration " + migration + " is running";
    }

    private long generation() {
        return object.metadata().generation();
    }

    private String storageVersion() {
        for (JsonNode version : object.view().at("/spec/versions")) {
            if (version.path("storage").asBoolean()) {
                return Json.text(version, "name");
            }
        }
        throw new IllegalStateException(object.key() + " has no storage version");
    }

    private ObjectNode patch(boolean migrating, String reason, String message, Instant now) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("resourceVersion", Long.toString(object.revision()));
        ObjectNode status = patch.putObject("status");
        status.set("conditions", Conditions.copy(object.view().at("/status/conditions")));
        Conditions.set(status, CONDITION, migrating, now)
                .put("reason", reason)
                .put("message", message)
                .put("observedGeneration", generation());
        return patch;
    }
}
