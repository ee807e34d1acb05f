package dev.troupe.apicommands.advice;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.usage.JavaOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The fields of a container's patch that give its JVM another heap, or give it time to start. */
final class ContainerEdits {
    private static final int START_SECONDS = 300;
    private static final int DEFAULT_PERIOD_SECONDS = 10;
    private static final int DEFAULT_FAILURES = 3;

    private ContainerEdits() {}

    /**
     * Changes {@code -Xmx} where the spec has it. If it has none, as with an option in the image, a variable overrides all others.
     *
     * @param optionBytes the value of {@code -Xmx} that the JVM has now; 0 for none
     * @return empty if that variable comes from a ConfigMap or a Secret
     */
    static ObjectNode heap(JsonNode container, long optionBytes, long heapBytes) {
        long mebibytes = Math.ceilDiv(heapBytes, Sizing.MIB);
        ObjectNode edits = Json.object();
        if (texts(container).flatMapToLong(JavaOptions::heapsIn).anyMatch(bytes -> bytes == optionBytes)) {
            replace(container, text -> JavaOptions.withHeap(text, mebibytes), edits);
            return edits;
        }
        JsonNode variable = container
                .path("env")
                .valueStream()
                .filter(each -> Json.text(each, "name").equals(JavaOptions.OVERRIDES))
                .findFirst()
                .orElseGet(Json::object);
        if (!variable.has("valueFrom")) {
            // A larger -Xms from elsewhere would keep the JVM from starting.
            String options = " -Xms" + Math.ceilDiv(mebibytes, 2) + "m -Xmx" + mebibytes + 'm';
            edits.putArray("env")
                    .addObject()
                    .put("name", JavaOptions.OVERRIDES)
                    .put("value", (Json.text(variable, "value") + options).strip());
        }
        return edits;
    }

    private static Stream<String> texts(JsonNode container) {
        return Stream.concat(
                Stream.of("command", "args")
                        .flatMap(field -> container.path(field).valueStream())
                        .map(JsonNode::asText),
                container.path("env").valueStream().map(variable -> Json.text(variable, "value")));
    }

    /** A patch replaces a list of arguments whole, and merges variables by their names. */
    private static void replace(JsonNode container, UnaryOperator<String> change, ObjectNode edits) {
        for (String field : List.of("command", "args")) {
            ArrayNode words = Json.array();
            container.path(field).forEach(word -> words.add(change.apply(word.asText())));
            if (!words.isEmpty() && !words.equals(container.path(field))) {
                edits.set(field, words);
            }
        }
        for (JsonNode variable : container.path("env")) {
            String value = change.apply(Json.text(variable, "value"));
            if (!value.equals(Json.text(variable, "value"))) {
                edits.withArray("env")
                        .addObject()
                        .put("name", Json.text(variable, "name"))
                        .put("value", value);
            }
        }
    }

    /** A startup probe that waits for five minutes, with the check of the present probe. Empty if it has that, or has no probe. */
    static Optional<ObjectNode> startupProbe(JsonNode container) {
        JsonNode startup = container.path("startupProbe");
        if (!((startup.isObject() ? startup : container.path("livenessProbe")) instanceof ObjectNode present)) {
            return Optional.empty();
        }
        int period = Math.max(1, present.path("periodSeconds").asInt(DEFAULT_PERIOD_SECONDS));
        int failures = Math.ceilDiv(START_SECONDS, period);
        if (startup.isObject() && startup.path("failureThreshold").asInt(DEFAULT_FAILURES) >= failures) {
            return Optional.empty();
        }
        return Optional.of(present.deepCopy().put("failureThreshold", failures));
    }
}
