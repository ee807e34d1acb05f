package dev.troupe.protocol.journal;

/** A domain event of an object. The meaning of stored events must never change. */
public sealed interface DomainEvent {

    /** The object was created. */
    record Created() implements DomainEvent {}

    /**
     * The object was changed.
     *
     * @param subresource the subresource of the request; empty for the object itself
     */
    record Updated(String subresource) implements DomainEvent {}

    /** Deletion was requested and waits for the grace period or for finalizers. */
    record DeletionRequested(long graceSeconds) implements DomainEvent {}

    /** The object was deleted. */
    record Deleted() implements DomainEvent {}

    /** The pod was assigned to a node. */
    record PodBound(String nodeName) implements DomainEvent {}

    /** A container of the pod started. */
    record ContainerStarted(String container) implements DomainEvent {}

    /** A container of the pod ended. */
    record ContainerExited(String container, int exitCode, String reason) implements DomainEvent {}

    /** The pod's phase changed; {@code from} is empty for a pod that had none. */
    record PodPhaseChanged(String from, String to) implements DomainEvent {}

    /** A condition of the object changed its status or reason. */
    record ConditionChanged(String type, String status, String reason) implements DomainEvent {}

    /** The desired number of replicas changed. */
    record ReplicasChanged(int from, int to) implements DomainEvent {}
}
