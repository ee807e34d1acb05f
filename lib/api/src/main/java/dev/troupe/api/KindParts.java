package dev.troupe.api;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the parts of one type that descriptions of kinds name under {@code code}. Each is made at its first use, and
 * shared by all kinds that name it.
 *
 * <p>A name is the full name of a class, or {@code CLASS#MEMBER} for a constant or a static method. Each parameter of the
 * constructor or method gets the dependency of its type. Of several constructors, the one without parameters is used.
 */
public final class KindParts<T> {
    private final Class<T> type;
    private final List<Object> dependencies;
    private final Map<String, T> byName = new ConcurrentHashMap<>();

    public KindParts(Class<T> type, Object... dependencies) {
        this.type = type;
        this.dependencies = List.of(dependencies);
    }

    /**
     * The part of that name.
     *
     * @throws IllegalStateException if there is none, or if it has another type or cannot be made
     */
    public T get(String name) {
        T part = byName.get(name);
        if (part != null) {
            return part;
        }
        try {
            part = type.cast(create(name));
        } catch (ReflectiveOperationException | ClassCastException failure) {
            throw unusable(name, type.getSimpleName(), failure);
        }
        T earlier = byName.putIfAbsent(name, part);
        return earlier == null ? part : earlier;
    }

    /**
     * The static method {@code CLASS#METHOD} itself, for parts that are plain functions.
     *
     * @throws IllegalStateException if there is none of that type
     */
    public static MethodHandle function(String name, MethodType type, MethodHandles.Lookup lookup) {
        try {
            return lookup.findStatic(classOf(name), memberOf(name), type);
        } catch (ReflectiveOperationException failure) {
            throw unusable(name, "static method " + type, failure);
        }
    }

    private Object create(String name) throws ReflectiveOperationException {
        Class<?> owner = classOf(name);
        String member = memberOf(name);
        if (member.isEmpty()) {
            Constructor<?>[] constructors = owner.getDeclaredConstructors();
            Constructor<?> constructor = constructors.length == 1 ? constructors[0] : owner.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance(arguments(constructor));
        }
        if (Character.isUpperCase(member.charAt(0))) {
            Field constant = owner.getDeclaredField(member);
            constant.setAccessible(true);
            return constant.get(null);
        }
        for (Method method : owner.getDeclaredMethods()) {
            if (method.getName().equals(member)
                    && Modifier.isStatic(method.getModifiers())
                    && type.isAssignableFrom(method.getReturnType())) {
                method.setAccessible(true);
                return method.invoke(null, arguments(method));
            }
        }
        throw new NoSuchMethodException("it has no static method " + member);
    }

    private Object[] arguments(Executable executable) throws InstantiationException {
        Class<?>[] parameters = executable.getParameterTypes();
        Object[] arguments = new Object[parameters.length];
        for (int i = 0; i < parameters.length; i++) {
            arguments[i] = dependency(parameters[i]);
        }
        return arguments;
    }

    private Object dependency(Class<?> parameter) throws InstantiationException {
        for (Object dependency : dependencies) {
            if (parameter.isInstance(dependency)) {
                return dependency;
            }
        }
        throw new InstantiationException("nothing provides its parameter of the type " + parameter.getName());
    }

    private static Class<?> classOf(String name) throws ClassNotFoundException {
        int hash = name.indexOf('#');
        return Class.forName(hash < 0 ? name : name.substring(0, hash));
    }

    private static String memberOf(String name) {
        int hash = name.indexOf('#');
        return hash < 0 ? "" : name.substring(hash + 1);
    }

    private static IllegalStateException unusable(String name, String wanted, Exception cause) {
        return new IllegalStateException(
                "the description of a kind names " + name + ", which is no usable " + wanted + ": " + cause, cause);
    }
}
