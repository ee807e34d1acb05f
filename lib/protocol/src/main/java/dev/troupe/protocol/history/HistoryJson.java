package dev.troupe.protocol.history;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.troupe.api.Json;
import java.util.List;

/**
 * Reads the history's JSON into the records from which it was written. The writer may be of another release, so unknown fields
 * are ignored, and a text or a list that is absent is read as empty. That also holds for a component that the writer leaves
 * null. If a reader must tell absent from empty, the component needs {@code @JsonSetter(nulls = Nulls.SET)}.
 */
public final class HistoryJson {
    private static final ObjectMapper MAPPER = Json.mapper().copy();

    static {
        JsonSetter.Value asEmpty = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);
        MAPPER.configOverride(String.class).setSetterInfo(asEmpty);
        MAPPER.configOverride(List.class).setSetterInfo(asEmpty);
    }

    private HistoryJson() {}

    /** @throws IllegalArgumentException if the JSON is not an object, or a field has the wrong type */
    public static <T extends Record> T read(JsonNode line, Class<T> type) {
        if (!line.isObject()) {
            throw new IllegalArgumentException("expected a JSON object, but found " + line.getNodeType());
        }
        return MAPPER.convertValue(line, type);
    }
}
