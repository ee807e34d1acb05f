package dev.troupe.expression;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import java.util.Collection;

/**
 * A type of values in expressions.
 *
 * @param cel the type for the compiler
 * @param java the class of these values when an expression runs
 */
record ValueType<T>(CelType cel, Class<T> java) {
    static final ValueType<String> STRING = new ValueType<>(SimpleType.STRING, String.class);
    static final ValueType<Long> INT = new ValueType<>(SimpleType.INT, Long.class);
    static final ValueType<Boolean> BOOL = new ValueType<>(SimpleType.BOOL, Boolean.class);

    /** The type of a list's elements. */
    static final ValueType<Object> ELEMENT = new ValueType<>(TypeParamType.create("T"), Object.class);

    static final ValueType<Collection<?>> LIST = list();

    @SuppressWarnings({"unchecked", "rawtypes"}) // a class has no type parameters
    private static ValueType<Collection<?>> list() {
        return new ValueType<>(ListType.create(ELEMENT.cel), (Class) Collection.class);
    }

    /** A type that only functions create. */
    static <T> ValueType<T> of(String name, Class<T> java) {
        return new ValueType<>(OpaqueType.create(name), java);
    }
}
