package dev.troupe.api.tree;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Creates the nodes of Troupe's trees. Objects keep their fields in a {@link FieldMap}. */
public final class CompactNodes extends JsonNodeFactory {
    public static final CompactNodes FACTORY = new CompactNodes();

    private static final long serialVersionUID = 1L;

    private CompactNodes() {}

    @Override
    public ObjectNode objectNode() {
        return new CompactObject(new FieldMap());
    }

    @SuppressWarnings("unchecked") // deepCopy narrows a generic result, as in ObjectNode
    private static final class CompactObject extends ObjectNode {
        private static final long serialVersionUID = 1L;

        CompactObject(FieldMap fields) {
            super(FACTORY, fields);
        }

        @Override
        public ObjectNode deepCopy() {
            FieldMap copy = new FieldMap();
            copy.copyDeeply((FieldMap) _children);
            return new CompactObject(copy);
        }
    }
}
