package dev.troupe.multijvm.extremes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.SeveralNodes;
import dev.troupe.multijvm.extremes.ObjectTrial.Created;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The versions that a cluster has of those objects which nobody may delete. */
record StoredVersions(Map<Created, JsonNode> byObject) {
    /** Each object must exist, with its last confirmed write or a later one. */
    static StoredVersions read(Api api, List<Created> created, Findings findings) {
        Map<Created, JsonNode> versions = new LinkedHashMap<>();
        for (Created object : created) {
            if (!object.mayEnd()) {
                findings.check(object.path(), () -> versions.put(object, read(api, object)));
            }
        }
        findings.check("the objects that must stay", () -> assertThat(versions).isNotEmpty());
        return new StoredVersions(versions);
    }

    private static JsonNode read(Api api, Created object) {
        Api.Answer answer = SeveralNodes.awaitValue("an answer for " + object.path(), () -> {
            Api.Answer next = api.get(object.path());
            return next.code() == 200 || next.code() == 404 ? next : null;
        });
        assertThat(answer.code())
                .as("the status of an object that nobody has deleted")
                .isEqualTo(200);
        JsonNode stored = Bodies.read(answer.body());
        assertThat(revision(stored)).as("its revision").isGreaterThanOrEqualTo(object.revision());
        return stored;
    }

    /** Each object must be the same there, unless a controller has written it since. */
    void requireIn(Api later, String where, Findings findings) {
        byObject.forEach((object, before) -> findings.check(object.path() + " in " + where, () -> {
            JsonNode after = read(later, object);
            assertThat(uid(after)).isEqualTo(uid(before));
            assertThat(revision(after)).isGreaterThanOrEqualTo(revision(before));
            assertThat(revision(after) > revision(before) || after.equals(before))
                    .as("the same revision has the same content")
                    .isTrue();
        }));
    }

    private static String uid(JsonNode object) {
        return object.at("/metadata/uid").asText();
    }

    private static long revision(JsonNode object) {
        return object.at("/metadata/resourceVersion").asLong();
    }
}
