package dev.troupe.protocol;

import org.apache.pekko.actor.typed.receptionist.ServiceKey;

/**
 * Marks messages between actors of different nodes. Each has its own name in {@code troupe.messages}, by which nodes of
 * other versions identify it too.
 */
public interface WireMessage {
    /** The key under which nodes find each other's actors. Only {@code id} identifies it, not a class name. */
    @SuppressWarnings("unchecked") // the receptionist uses only the name of the class
    static <T> ServiceKey<T> serviceKey(String id) {
        return (ServiceKey<T>) (ServiceKey<?>) ServiceKey.create(Object.class, id);
    }
}
