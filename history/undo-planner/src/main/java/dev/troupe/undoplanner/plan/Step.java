package dev.troupe.undoplanner.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import java.util.List;
import java.util.stream.Stream;

/**
 * The write of one object.
 *
 * @param base the present version; for a creation, the last one of the object that comes back
 * @param wanted the declared state afterwards; empty for a deletion
 * @param formers the objects before each change that is undone, oldest first, for the managers of their fields
 * @param users whose changes it undoes
 * @param warnings what the user must know before it runs
 */
public record Step(
        Action action,
        ResourceKey key,
        ObjectVersion base,
        ObjectNode wanted,
        List<JsonNode> formers,
        List<String> users,
        List<String> warnings) {

    public String apiVersion() {
        return Json.text(base.object(), "apiVersion");
    }

    public Step with(Action other, ObjectNode declared) {
        return new Step(other, key, base, declared, formers, users, warnings);
    }

    public Step warning(String text) {
        return new Step(
                action,
                key,
                base,
                wanted,
                formers,
                users,
                Stream.concat(warnings.stream(), Stream.of(text)).toList());
    }
}
