package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindParts;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sets the default values of Kubernetes for absent fields, without those of admission plugins (service account,
 * tolerations, priority). The description of a kind names its method of this package.
 */
public final class Defaults {
    private static final MethodType TYPE = MethodType.methodType(void.class, ObjectNode.class);
    private static final Map<String, MethodHandle> BY_NAME = new ConcurrentHashMap<>();

    private Defaults() {}

    /**
     * Adds the defaults of {@code kind} to {@code object}. Applying them again changes nothing. Never throws, whatever
     * values the object contains.
     */
    public static void apply(KindDefinition kind, ObjectNode object) {
        String name = kind.code().defaults();
        if (name == null) {
            return;
        }
        MethodHandle defaults = BY_NAME.get(name);
        if (defaults == null) {
            defaults = KindParts.function(name, TYPE, MethodHandles.lookup());
            BY_NAME.put(name, defaults);
        }
        try {
            defaults.invokeExact(object);
        } catch (RuntimeException | Error unchecked) {
            throw unchecked;
        } catch (Throwable checked) {
            throw new IllegalStateException(name + " has failed", checked);
        }
    }
}
