package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Resources;
import java.util.Map;

/**
 * Defaults of fields that earlier releases did not have. An object that is stored without such a field stays without it.
 * Otherwise the history would credit the field to whoever writes the object next, and an undo would try to take it back.
 */
public final class NewFieldDefaults {
    private static final Map<String, NewField> BY_RESOURCE = Map.of(
            Resources.CSI_DRIVERS,
            new NewField("/spec", "preventPodSchedulingIfMissing", BooleanNode.FALSE),
            Resources.STATEFUL_SETS,
            new NewField("/spec/updateStrategy/rollingUpdate", "maxUnavailable", IntNode.valueOf(1)));

    /** @param owner the JSON pointer of the object that has the field */
    private record NewField(String owner, String name, JsonNode value) {}

    private NewFieldDefaults() {}

    /** @param before the stored object; a missing node for a new one */
    public static void apply(KindDefinition kind, JsonNode before, ObjectNode next) {
        NewField field = BY_RESOURCE.get(kind.resource());
        if (field == null || !(next.at(field.owner()) instanceof ObjectNode owner)) {
            return;
        }
        JsonNode stored = before.at(field.owner());
        boolean wasAbsent = stored.isObject() && !stored.has(field.name());
        if (!wasAbsent && TreeDefaults.isAbsent(owner, field.name())) {
            owner.set(field.name(), field.value());
        }
    }
}
