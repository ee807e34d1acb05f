package dev.troupe.workload.autoscaling.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import org.jspecify.annotations.Nullable;

/** The kind of an object that an autoscaler names. The version does not matter. */
public record KindReference(String group, String kind) {

    /** @param reference a CrossVersionObjectReference */
    public static KindReference of(JsonNode reference) {
        String version = Json.text(reference, "apiVersion");
        return new KindReference(
                version.contains("/") ? version.substring(0, version.indexOf('/')) : "", Json.text(reference, "kind"));
    }

    /** Null if there is no such kind. */
    public @Nullable KindDefinition find(Kinds kinds) {
        return kinds.all().stream()
                .filter(each -> each.kind().equals(kind) && each.group().equals(group))
                .findFirst()
                .orElse(null);
    }

    /** Kubernetes' message for a kind that does not exist. */
    public String unknown() {
        return "no matches for kind \"" + kind + "\" in group \"" + group + '"';
    }

    String qualified() {
        return group.isEmpty() ? kind : kind + '.' + group;
    }
}
