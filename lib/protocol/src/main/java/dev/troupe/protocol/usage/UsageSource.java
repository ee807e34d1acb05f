package dev.troupe.protocol.usage;

/**
 * What a node has measured.
 *
 * @param object the pod, node or route as {@code Kind/name}
 * @param uid the uid of the pod; it is empty for other sources
 * @param created the pod's creation in Unix time, by the API's clock; 0 if it is unknown
 * @param part the container, the claim, or the route's Service as {@code namespace/name}; may be empty
 * @param owner the pod's controller as {@code Kind/name}; may be empty
 * @param workload the Deployment or CronJob that made the controller; may be empty
 */
public record UsageSource(
        Type type,
        String namespace,
        String object,
        String uid,
        long created,
        String part,
        String owner,
        String workload) {
    /** The order is part of the format of the files. */
    public enum Type {
        CONTAINER,
        CLAIM,
        NODE,
        ROUTE
    }

    /** A source that belongs to no pod. */
    public static UsageSource of(Type type, String namespace, String object, String part) {
        return new UsageSource(type, namespace, object, "", 0, part, "", "");
    }

    /** The name in {@link #object}. */
    public String name() {
        return object.substring(object.indexOf('/') + 1);
    }
}
