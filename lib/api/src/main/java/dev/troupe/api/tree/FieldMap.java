package dev.troupe.api.tree;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a JSON object, in the order of their insertion. Most objects have very few, so they are kept in an array:
 * a hash table would be several times as large. Larger objects move their fields to a hash table.
 */
final class FieldMap extends AbstractMap<String, JsonNode> {
    /** The largest number of fields in the array. */
    static final int FEW = 32;

    private static final int FIRST_CAPACITY = 4;
    private static final Field[] NONE = {};

    private Field[] fields = NONE;
    private int count;
    private @Nullable Map<String, JsonNode> many;

    @SuppressWarnings("serial") // Jackson serializes a tree as its text
    private static final class Field extends SimpleEntry<String, JsonNode> {
        Field(String name, JsonNode value) {
            super(name, value);
        }
    }

    /** Fills an empty map with copies of another one's values. */
    void copyDeeply(FieldMap source) {
        if (source.many != null) {
            source.many.forEach((name, value) -> put(name, value.deepCopy()));
        } else if (source.count > 0) {
            count = source.count;
            fields = new Field[count];
            for (int i = 0; i < count; i++) {
                Field field = source.fields[i];
                fields[i] = new Field(field.getKey(), field.getValue().deepCopy());
            }
        }
    }

    @Override
    public int size() {
        return many == null ? count : many.size();
    }

    @Override
    public boolean containsKey(Object name) {
        return get(name) != null;
    }

    @Override
    public @Nullable JsonNode get(Object name) {
        if (many != null) {
            return many.get(name);
        }
        int at = indexOf(name);
        return at < 0 ? null : fields[at].getValue();
    }

    @Override
    public @Nullable JsonNode put(String name, JsonNode value) {
        if (many != null) {
            return many.put(name, value);
        }
        int at = indexOf(name);
        if (at >= 0) {
            return fields[at].setValue(value);
        }
        if (count == FEW) {
            Map<String, JsonNode> table = new LinkedHashMap<>(this);
            clear();
            many = table;
            return table.put(name, value);
        }
        if (count == fields.length) {
            Field[] more = new Field[Math.max(FIRST_CAPACITY, 2 * count)];
            System.arraycopy(fields, 0, more, 0, count);
            fields = more;
        }
        fields[count++] = new Field(name, value);
        return null;
    }

    @Override
    public @Nullable JsonNode remove(Object name) {
        if (many != null) {
            return many.remove(name);
        }
        int at = indexOf(name);
        return at < 0 ? null : removeAt(at);
    }

    @Override
    public void clear() {
        fields = NONE;
        count = 0;
        many = null;
    }

    @Override
    public Set<Entry<String, JsonNode>> entrySet() {
        return many == null ? new Entries() : many.entrySet();
    }

    private int indexOf(Object key) {
        if (key instanceof String name) {
            int hash = name.hashCode();
            for (int i = 0; i < count; i++) {
                String present = fields[i].getKey();
                if (present.hashCode() == hash && present.equals(name)) {
                    return i;
                }
            }
        }
        return -1;
    }

    private JsonNode removeAt(int at) {
        JsonNode value = fields[at].getValue();
        count--;
        System.arraycopy(fields, at + 1, fields, at, count - at);
        Arrays.fill(fields, count, count + 1, null);
        return value;
    }

    private final class Entries extends AbstractSet<Entry<String, JsonNode>> {
        @Override
        public int size() {
            return FieldMap.this.size();
        }

        @Override
        public Iterator<Entry<String, JsonNode>> iterator() {
            return many == null ? new Cursor() : many.entrySet().iterator();
        }
    }

    private final class Cursor implements Iterator<Entry<String, JsonNode>> {
        private int end = count;
        private int next;
        private boolean removable;

        @Override
        public boolean hasNext() {
            return next < end;
        }

        @Override
        public Entry<String, JsonNode> next() {
            if (end != count) {
                throw new ConcurrentModificationException();
            }
            if (next == end) {
                throw new NoSuchElementException();
            }
            removable = true;
            return fields[next++];
        }

        @Override
        public void remove() {
            if (!removable) {
                throw new IllegalStateException();
            }
            removable = false;
            removeAt(--next);
            end--;
        }
    }
}
