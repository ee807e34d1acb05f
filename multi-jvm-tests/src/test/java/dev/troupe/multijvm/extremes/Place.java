package dev.troupe.multijvm.extremes;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A value in an object, with its schema. */
record Place(JsonPointer pointer, Field field, JsonNode value) {
    private static final Set<String> IDENTITY = Set.of("", "/apiVersion", "/kind", "/metadata/name");

    /** Later elements of a huge list or map would crowd out all other places. */
    private static final int FIRST_ELEMENTS = 3;

    /** The places of an object whose values may be replaced. */
    static List<Place> in(JsonNode object, Field schema, Predicate<String> mayChange) {
        List<Place> places = new ArrayList<>();
        new Place(JsonPointer.empty(), schema, object).collect(places, mayChange);
        return places;
    }

    private void collect(List<Place> places, Predicate<String> mayChange) {
        if (!IDENTITY.contains(pointer.toString())) {
            places.add(this);
        }
        if (field.type() == Field.Type.LIST) {
            for (int i = 0; i < Math.min(value.size(), FIRST_ELEMENTS); i++) {
                new Place(pointer.appendIndex(i), field.element(), value.get(i)).collect(places, mayChange);
            }
        } else {
            value.propertyStream()
                    .limit(field.type() == Field.Type.MAP ? FIRST_ELEMENTS : Integer.MAX_VALUE)
                    .filter(child -> mayChange.test(child.getKey()))
                    .forEach(child -> new Place(
                                    pointer.appendProperty(child.getKey()),
                                    field.child(child.getKey(), child.getValue()),
                                    child.getValue())
                            .collect(places, mayChange));
        }
    }

    Place with(JsonNode otherValue) {
        return new Place(pointer, field, otherValue);
    }

    /** A copy of the object with this value, if the object has the place's parent. */
    ObjectNode setIn(ObjectNode object) {
        ObjectNode copy = object.deepCopy();
        JsonNode parent = copy.at(pointer.head());
        if (parent instanceof ObjectNode struct) {
            struct.set(pointer.last().getMatchingProperty(), value);
        } else if (parent instanceof ArrayNode list && list.has(pointer.last().getMatchingIndex())) {
            list.set(pointer.last().getMatchingIndex(), value);
        }
        return copy;
    }

    /** The part of the object that leads to this place, with whole lists: a merge patch. */
    JsonNode partOf(JsonNode object) {
        return part(object, pointer);
    }

    private static JsonNode part(JsonNode node, JsonPointer rest) {
        if (rest.matches() || !node.isObject()) {
            return node;
        }
        String name = rest.getMatchingProperty();
        return Bodies.NODES.objectNode().set(name, part(node.path(name), rest.tail()));
    }
}
