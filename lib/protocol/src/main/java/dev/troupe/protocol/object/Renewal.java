package dev.troupe.protocol.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindDefinition.CustomVersions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An object that was stored in a former version of its kind, in the version in which the kind is stored now. A webhook
 * has converted it, which an entity could not wait for; so it comes with the write.
 *
 * @param revision the object's version that was converted
 * @param object the converted object
 */
public record Renewal(long revision, ObjectNode object) {
    private static final String MISSING = "RenewalMissing";

    /** Whether only a webhook can say what the object would be in the version in which its kind is stored now. */
    public static boolean isNeeded(KindDefinition kind, StoredObject object) {
        CustomVersions custom = kind.custom();
        return custom != null && custom.hasWebhook() && !object.apiVersion().equals(kind.apiVersion());
    }

    /**
     * Checks that an object can be changed.
     *
     * @param renewal the one that came with the write, if any
     * @throws ApiException for which {@link #isMissing} is true
     */
    public static void check(KindDefinition kind, StoredObject current, @Nullable Renewal renewal) {
        if (isNeeded(kind, current) && (renewal == null || renewal.revision != current.revision())) {
            ApiException conflict = Admission.conflict(current.key());
            throw new ApiException(conflict.code(), MISSING, conflict.text(), "", "", "", List.of(), 0);
        }
    }

    /** Whether a write failed because it needs a renewal of the present object. */
    public static boolean isMissing(Throwable failure) {
        return Failures.cause(failure) instanceof ApiException refusal
                && refusal.reason().equals(MISSING);
    }

    /** A new tree of an object: the converted one if this write has brought it. */
    public static ObjectNode tree(StoredObject current, @Nullable Renewal renewal) {
        if (renewal == null || renewal.revision != current.revision()) {
            return current.tree();
        }
        ObjectNode tree = renewal.object.deepCopy();
        Json.child(tree, "metadata").put("resourceVersion", Long.toString(current.revision()));
        return tree;
    }
}
