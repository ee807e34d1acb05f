package dev.troupe.protocol.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;

/** The commands that a pod wants before and after a snapshot of one of its volumes, and the Events that record their runs (ADR 144). */
public final class SnapshotHooks {
    public static final String BEFORE = "local.troupe.dev/before-snapshot";
    public static final String AFTER = "local.troupe.dev/after-snapshot";
    public static final String CONTAINER = "local.troupe.dev/snapshot-container";

    /** The name of each Event is this and a UUID. Only nodes may write these, because they become entries of the audit log. */
    public static final String EVENT_PREFIX = "troupe-snapshot-hook.";

    /** An ordinary Event is named after its object, but ends with a dot and a number. So no object's name can make it match. */
    private static final Pattern EVENT_NAME =
            Pattern.compile(Pattern.quote(EVENT_PREFIX) + "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private static final String IN_CONTAINERS = "spec.containers{";

    private SnapshotHooks() {}

    /** Whether a change of a pod would run a command that it did not run before, or run one in another container. */
    public static boolean runsOtherCommand(ObjectMetaView before, ObjectMetaView after) {
        for (String hook : List.of(BEFORE, AFTER)) {
            String command = after.annotation(hook);
            if (!command.isBlank() && (!command.equals(before.annotation(hook)) || isMoved(before, after))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isMoved(ObjectMetaView before, ObjectMetaView after) {
        return !Objects.equals(
                before.annotations().get(CONTAINER), after.annotations().get(CONTAINER));
    }

    /** Whether an object is the Event of a run. */
    public static boolean isEvent(ResourceKey key) {
        return key.resource().equals(Resources.EVENTS)
                && EVENT_NAME.matcher(key.name()).matches();
    }

    /**
     * One run of a hook. It lacks the command, because those who read Events may not be allowed to read the pod.
     *
     * @param podVersion the {@code resourceVersion} of the pod that has the command
     * @param hook {@link #BEFORE} or {@link #AFTER}
     */
    public record Run(String node, ResourceKey pod, String podUid, String podVersion, String container, String hook) {
        public static Run of(String node, StoredObject pod, String container, String hook) {
            return new Run(node, pod.key(), pod.header().uid(), Long.toString(pod.revision()), container, hook);
        }

        /** Reads what {@link #event} has written. */
        public static Run read(StoredObject event) {
            JsonNode involved = event.view().path("involvedObject");
            return new Run(
                    Json.text(event.view().path("source"), "host"),
                    new ResourceKey(Resources.PODS, event.key().namespace(), Json.text(involved, "name")),
                    Json.text(involved, "uid"),
                    Json.text(involved, "resourceVersion"),
                    Json.text(involved, "fieldPath").replace(IN_CONTAINERS, "").replace("}", ""),
                    Json.text(event.view(), "action"));
        }

        /** A new Event about the pod. */
        public ObjectNode event(Instant now) {
            ObjectNode event = Json.object().put("apiVersion", "v1").put("kind", "Event");
            event.putObject("metadata")
                    .put("name", EVENT_PREFIX + UUID.randomUUID())
                    .put("namespace", pod.namespace());
            event.putObject("involvedObject")
                    .put("apiVersion", "v1")
                    .put("kind", "Pod")
                    .put("namespace", pod.namespace())
                    .put("name", pod.name())
                    .put("uid", podUid)
                    .put("resourceVersion", podVersion)
                    .put("fieldPath", IN_CONTAINERS + container + '}');
            event.putObject("source").put("component", "kubelet").put("host", node);
            return event.put("type", "Normal")
                    .put("reason", "SnapshotHook")
                    .put("action", hook)
                    .put("message", "Running the command of " + hook)
                    .put("count", 1)
                    .put("firstTimestamp", Timestamps.format(now))
                    .put("lastTimestamp", Timestamps.format(now));
        }
    }
}
