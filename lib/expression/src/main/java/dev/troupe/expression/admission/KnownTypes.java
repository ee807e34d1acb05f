package dev.troupe.expression.admission;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.StructType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The types that the compiler finds by name: those of fields, and of a policy's variables. */
@SuppressWarnings("Immutable") // a compiler is used by one thread, and variables only join between its calls
final class KnownTypes implements CelTypeProvider {
    static final String VARIABLES = "kubernetes.variables";

    private final Map<String, CelType> variables;
    private final Map<String, CelType> byName = new HashMap<>();

    /** @param variables the types of the policy's variables, which may grow */
    KnownTypes(Map<String, CelType> variables, CelType... roots) {
        this.variables = variables;
        for (CelType root : roots) {
            add(root);
        }
    }

    private void add(CelType type) {
        if (type instanceof StructType struct && byName.putIfAbsent(struct.name(), struct) == null) {
            struct.fields().forEach(field -> add(field.type()));
        }
        type.parameters().forEach(this::add);
    }

    @Override
    public ImmutableCollection<CelType> types() {
        return ImmutableList.copyOf(byName.values());
    }

    @Override
    public Optional<CelType> findType(String name) {
        return name.equals(VARIABLES)
                ? Optional.of(Struct.of(name, Map.copyOf(variables)))
                : Optional.ofNullable(byName.get(name));
    }
}
