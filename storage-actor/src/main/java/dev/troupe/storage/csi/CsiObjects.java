package dev.troupe.storage.csi;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The API objects that CSI volumes need. */
public interface CsiObjects {
    /** The CSIDriver of this name; null if there is none. */
    @Nullable
    JsonNode driver(String name);

    /** Null if there is none. */
    @Nullable
    JsonNode attachment(String name);

    /** A Node as the API has it now; null if it does not exist. */
    @Nullable
    JsonNode node(String name);

    /** A PersistentVolume; null if it does not exist. */
    @Nullable
    JsonNode volume(String name);

    /**
     * A PersistentVolumeClaim; null if it does not exist.
     *
     * @param reference with namespace and name
     */
    @Nullable
    JsonNode claim(JsonNode reference);

    /**
     * Writes to a claim's status how far this node is with its expansion. Fails if the claim has changed meanwhile.
     *
     * @param state for {@code allocatedResourceStatuses}
     * @param error for the condition {@code NodeResizeError}; empty to leave the conditions as they are
     */
    void expanding(JsonNode claim, String state, String error);

    /** Writes to a claim's status that its volume has a new size. */
    void expanded(JsonNode claim, String capacity);

    /** Records an event about a claim. */
    void tell(JsonNode claim, String type, String reason, String message);

    /** @param reference with namespace and name; no content if it is missing */
    Map<String, String> secret(JsonNode reference);

    /** A token of the pod's service account, in the fields {@code token} and {@code expirationTimestamp}. */
    JsonNode tokenStatus(Pod pod, String audience, long seconds);
}
