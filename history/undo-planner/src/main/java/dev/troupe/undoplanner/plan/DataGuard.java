package dev.troupe.undoplanner.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.TroupeState;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Skips the steps that destroy data, which no later undo can bring back, unless the user has asked for them.
 *
 * @param named the object that the user has named; null for none
 * @param deleteData whether the user has allowed all such steps
 */
public record DataGuard(@Nullable ResourceKey named, boolean deleteData) {
    /** A token that stays would stay valid, and Helm's newest record must match the objects. */
    private static final Set<String> SECRETS_WITHOUT_DATA =
            Set.of("kubernetes.io/service-account-token", "helm.sh/release.v1");

    /** These custom kinds only route requests. */
    private static final String GATEWAY_API = ".gateway.networking.k8s.io";

    /** Why a step is skipped; empty if it may run. */
    public Optional<Note> refusal(Step step) {
        if (allows(step)) {
            return Optional.empty();
        }
        return Hazards.destruction(step)
                .map(hazard -> Note.conflict(
                        step.key(),
                        "it is skipped, because undoing it can destroy data (" + hazard
                                + "); to undo it, name it or add --delete-data"));
    }

    /** Whether the undo of a step that is done would be skipped. */
    public boolean refusesReverse(Step step) {
        return !allows(step) && Hazards.reverseDestroys(step);
    }

    private boolean allows(Step step) {
        return deleteData || step.key().equals(named) || hasNoData(step);
    }

    private static boolean hasNoData(Step step) {
        String resource = step.key().resource();
        JsonNode object = step.base().object();
        return resource.endsWith(GATEWAY_API)
                || TroupeState.isJoinToken(step.key())
                || (resource.equals(Resources.SECRETS) && SECRETS_WITHOUT_DATA.contains(Json.text(object, "type")));
    }
}
