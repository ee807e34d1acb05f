package dev.troupe.customresource.cel;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableMap;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import java.util.List;
import java.util.Optional;

/** The types that a rule can name, and those of the objects that it sees. */
final class RuleTypes implements CelTypeProvider {
    private static final List<CelType> NAMED = List.of(
            SimpleType.DURATION, SimpleType.TIMESTAMP, OpaqueType.create("net.IP"), OpaqueType.create("net.CIDR"));

    private final ImmutableMap<String, CelType> byName;

    RuleTypes(List<CelType> objects) {
        ImmutableMap.Builder<String, CelType> builder = ImmutableMap.builder();
        NAMED.forEach(type -> builder.put(type.name(), type));
        objects.forEach(type -> builder.put(type.name(), type));
        byName = builder.buildKeepingLast();
    }

    @Override
    public ImmutableCollection<CelType> types() {
        return byName.values();
    }

    @Override
    public Optional<CelType> findType(String name) {
        return Optional.ofNullable(byName.get(name));
    }
}
