package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Synchronizes pairs of fields: a single value for old clients, and a list that starts with the same value. Kubernetes
 * stores only the list. If a client sends different values, the single one is used.
 */
final class PairedFields {
    private PairedFields() {}

    /**
     * @param key the field of the value in a list element; empty if the element itself is the value
     */
    static void align(ObjectNode owner, String single, String list, String key) {
        String value = owner.path(single).asText("");
        JsonNode element = owner.path(list).path(0);
        String first = (key.isEmpty() ? element : element.path(key)).asText("");
        if (value.equals(first)) {
            return;
        }
        if (value.isEmpty()) {
            owner.put(single, first);
        } else if (key.isEmpty()) {
            owner.putArray(list).add(value);
        } else {
            owner.putArray(list).addObject().put(key, value);
        }
    }
}
