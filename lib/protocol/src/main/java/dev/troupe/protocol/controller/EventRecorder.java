package dev.troupe.protocol.controller;

import dev.troupe.protocol.object.StoredObject;

/** Writes Kubernetes Event objects, and counts repeated ones. Never blocks, never fails. */
public interface EventRecorder {
    /** Records nothing. */
    EventRecorder NONE = (regarding, fieldPath, type, reason, message, component) -> {};

    /**
     * @param regarding the object that the event is about
     * @param fieldPath a part of the object, as {@code spec.containers{web}}; empty for all of it
     * @param type {@code Normal} or {@code Warning}
     * @param reason CamelCase, as {@code SuccessfulCreate}
     * @param component the component that reports it, as {@code replicaset-controller}
     */
    void record(StoredObject regarding, String fieldPath, String type, String reason, String message, String component);
}
