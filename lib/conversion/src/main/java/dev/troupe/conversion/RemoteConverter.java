package dev.troupe.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Asks the conversion webhook of a custom kind. */
public interface RemoteConverter {
    /**
     * Converts objects of one kind, in order. They keep their metadata except labels and annotations.
     *
     * @param conversion the {@code spec.conversion} of the definition
     * @param apiVersion the wanted version, {@code example.com/v2}
     * @throws ApiException 500 if the webhook gives no usable answer
     */
    List<ObjectNode> convert(JsonNode conversion, String apiVersion, List<ObjectNode> objects);
}
