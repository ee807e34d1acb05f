package dev.troupe.multijvm.extremes;

import static dev.troupe.multijvm.extremes.Bodies.NODES;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Predicate;

/**
 * Patches that are each within the limits of a request, and together take an object to its own limits.
 *
 * @param send sends a JSON patch, and says whether it was accepted
 */
record Growth(ExtremeValues values, ExtremeScalars scalars, Predicate<ArrayNode> send) {
    static final String JSON_PATCH = "application/json-patch+json";

    private static final int MAX_STEPS = 14;
    private static final int FIRST_LEVELS = 256;
    private static final int FIRST_BYTES = 512 * 1024;
    private static final int MAX_OPERATIONS = 4000;

    static ObjectNode operation(String name, JsonPointer pointer, JsonNode value) {
        return NODES.objectNode()
                .put("op", name)
                .put("path", pointer.toString())
                .set("value", value);
    }

    /** Deepens a free-form value if there is one. Few objects grow in size, because that takes seconds. */
    void atRandom(List<Place> places) {
        List<Place> freeForm = places.stream()
                .filter(place -> place.field().type() == Field.Type.FREE_FORM
                        && place.value().isObject())
                .toList();
        if (!freeForm.isEmpty()) {
            deepen(scalars.pick(freeForm).pointer());
        }
        if (scalars.oneIn(40)) {
            enlarge(scalars.pick(places.stream().filter(Growth::hasRoom).toList()));
        }
    }

    private static boolean hasRoom(Place place) {
        return switch (place.field().type()) {
            case MAP, FREE_FORM -> place.value().isObject();
            case LIST -> !place.value().isEmpty() && !ExtremeValues.isOfContainers(place.field());
            default -> false;
        };
    }

    /** A refused step is halved, so the object ends at the limit. */
    private void deepen(JsonPointer start) {
        String end = start.toString();
        int levels = FIRST_LEVELS;
        for (int step = 0; step < MAX_STEPS && levels > 0; step++) {
            JsonNode added = ExtremeValues.nested(levels - 1);
            if (send.test(NODES.arrayNode().add(operation("add", JsonPointer.compile(end + "/a"), added)))) {
                end += "/a".repeat(levels);
            } else {
                levels /= 2;
            }
        }
    }

    private void enlarge(Place place) {
        int bytes = FIRST_BYTES;
        for (int step = 0; step < MAX_STEPS; step++) {
            if (!send.test(addition(place, (step + 1) * MAX_OPERATIONS, bytes))) {
                bytes /= 4;
            }
        }
    }

    private ArrayNode addition(Place place, int firstIndex, int bytes) {
        ArrayNode patch = NODES.arrayNode();
        JsonPointer pointer = place.pointer();
        switch (place.field().type()) {
            case LIST -> {
                JsonNode first = place.value().get(0);
                int count = Math.clamp(bytes / (Bodies.text(first).length() + 100), 1, MAX_OPERATIONS);
                for (int i = firstIndex; i < firstIndex + count; i++) {
                    patch.add(operation("add", pointer.appendProperty("-"), ExtremeValues.distinct(first, i)));
                }
            }
            case MAP ->
                values.entries(place.field(), firstIndex, Math.clamp(bytes / 100, 1, MAX_OPERATIONS))
                        .forEachEntry((key, value) -> patch.add(operation("add", pointer.appendProperty(key), value)));
            default ->
                patch.add(
                        operation("add", pointer.appendProperty("k" + firstIndex), NODES.textNode("a".repeat(bytes))));
        }
        return patch;
    }
}
