package dev.troupe.customresource.cel;

import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.StructValue;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A map in a rule. The library would convert each entry of a usual map again at each access. */
final class MapValue extends StructValue<Object, MapValue> implements ReadOnlyMap {
    private static final CelType TYPE = MapType.create(SimpleType.DYN, SimpleType.DYN);

    @SuppressWarnings("Immutable") // never changes
    private final Map<Object, Object> entries;

    MapValue(Map<Object, Object> entries) {
        this.entries = Collections.unmodifiableMap(entries);
    }

    @Override
    public Map<Object, Object> view() {
        return entries;
    }

    @Override
    public MapValue value() {
        return this;
    }

    @Override
    public boolean isZeroValue() {
        return entries.isEmpty();
    }

    @Override
    public CelType celType() {
        return TYPE;
    }

    @Override
    public Object select(Object key) {
        return find(key).orElseThrow(() -> RuleValues.noSuchKey(key));
    }

    @Override
    public Optional<Object> find(Object key) {
        return Optional.ofNullable(entries.get(key));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other != null && RuleEquality.same(this, other);
    }

    @Override
    public int hashCode() {
        return entries.size();
    }
}
