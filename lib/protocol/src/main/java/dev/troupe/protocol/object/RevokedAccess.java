package dev.troupe.protocol.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the access that a change or the deletion of a role, a binding or a service account takes away (ADR 97). */
public final class RevokedAccess {
    /** The resources that it understands. */
    public static final List<String> RESOURCES = List.of(
            Resources.CLUSTER_ROLE_BINDINGS,
            Resources.CLUSTER_ROLES,
            Resources.ROLE_BINDINGS,
            Resources.ROLES,
            Resources.SERVICE_ACCOUNTS);

    private static final String ACCOUNT_TOKEN = "kubernetes.io/service-account-token";

    private RevokedAccess() {}

    /**
     * Describes what the earlier version gives and the later one does not; empty if that is nothing.
     *
     * @param later null if the object does not exist any more
     */
    public static Optional<String> between(StoredObject earlier, @Nullable StoredObject later) {
        JsonNode remaining = later == null ? Json.object() : later.view();
        return switch (earlier.key().resource()) {
            case Resources.ROLE_BINDINGS, Resources.CLUSTER_ROLE_BINDINGS -> subjects(earlier.view(), remaining);
            case Resources.ROLES, Resources.CLUSTER_ROLES -> rules(earlier.view(), remaining);
            case Resources.SERVICE_ACCOUNTS -> tokens(earlier, later);
            default -> Optional.empty();
        };
    }

    /** Whether the deletion of a Secret revokes the token of a service account, or one for joining. */
    public static boolean isToken(StoredObject secret) {
        return TroupeState.isJoinToken(secret.key())
                || Json.text(secret.view(), "type").equals(ACCOUNT_TOKEN);
    }

    private static Optional<String> subjects(JsonNode earlier, JsonNode later) {
        JsonNode role = earlier.path("roleRef");
        JsonNode remaining = role.equals(later.path("roleRef")) ? later.path("subjects") : Json.array();
        List<JsonNode> removed = missing(earlier.path("subjects"), remaining);
        if (removed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                name(role) + " for " + removed.stream().map(RevokedAccess::name).collect(Collectors.joining(", ")));
    }

    private static String name(JsonNode reference) {
        String namespace = Json.text(reference, "namespace");
        String prefix = namespace.isEmpty() ? "" : namespace + '/';
        return Json.text(reference, "kind") + ' ' + prefix + Json.text(reference, "name");
    }

    private static Optional<String> rules(JsonNode earlier, JsonNode later) {
        int removed = missing(earlier.path("rules"), later.path("rules")).size();
        return removed == 0 ? Optional.empty() : Optional.of(removed + " of its rules");
    }

    /** A token names the uid of its account. */
    private static Optional<String> tokens(StoredObject earlier, @Nullable StoredObject later) {
        boolean remains =
                later != null && later.header().uid().equals(earlier.header().uid());
        return remains ? Optional.empty() : Optional.of("its tokens that have not expired");
    }

    private static List<JsonNode> missing(JsonNode earlier, JsonNode later) {
        return earlier.valueStream()
                .filter(item -> later.valueStream().noneMatch(item::equals))
                .toList();
    }
}
