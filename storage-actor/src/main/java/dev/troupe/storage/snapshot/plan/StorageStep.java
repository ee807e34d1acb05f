package dev.troupe.storage.snapshot.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The next thing to do. The decision after it starts from its result, so a crash leaves nothing to repair. */
public sealed interface StorageStep {
    StorageStep NOTHING = new Wait(null);

    /** @param time null for until an object changes */
    record Wait(@Nullable Duration time) implements StorageStep {}

    record Create(ResourceKey key, ObjectNode object) implements StorageStep {}

    /** @param changes a merge patch, which fails if the object has changed since it was read */
    record Patch(StoredObject object, ObjectNode changes) implements StorageStep {}

    /** @param status replaces the fields that it has */
    record Report(StoredObject object, ObjectNode status) implements StorageStep {}

    record Delete(StoredObject object) implements StorageStep {}

    /** @param value empty to remove the annotation */
    static Patch annotate(StoredObject object, String key, String value) {
        ObjectNode changes = Json.object();
        changes.putObject("metadata").putObject("annotations").put(key, value.isEmpty() ? null : value);
        return new Patch(object, changes);
    }

    static Patch addFinalizers(StoredObject object, List<String> added) {
        return finalizers(object, Stream.concat(object.metadata().finalizers().stream(), added.stream()));
    }

    static StorageStep removeFinalizers(StoredObject object, List<String> removed) {
        List<String> present = object.metadata().finalizers();
        return present.stream().noneMatch(removed::contains)
                ? NOTHING
                : finalizers(object, present.stream().filter(name -> !removed.contains(name)));
    }

    private static Patch finalizers(StoredObject object, Stream<String> names) {
        ObjectNode changes = Json.object();
        ArrayNode list = changes.putObject("metadata").putArray("finalizers");
        names.distinct().forEach(list::add);
        return new Patch(object, changes);
    }
}
