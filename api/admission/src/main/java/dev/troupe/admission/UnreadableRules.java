package dev.troupe.admission;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteRequest;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Refuses the writes that an unreadable webhook, policy, quota or LimitRange might refuse (ADR 162). What already runs goes
 * on: Troupe's own parts and administrators may write, and all others may report a status, and write Leases and Events.
 */
final class UnreadableRules implements AdmissionPlugin {
    private static final Set<String> RULES = Set.of(
            Resources.MUTATING_WEBHOOKS,
            Resources.VALIDATING_WEBHOOKS,
            Resources.MUTATING_POLICIES,
            Resources.MUTATING_POLICY_BINDINGS,
            Resources.VALIDATING_POLICIES,
            Resources.VALIDATING_POLICY_BINDINGS,
            Resources.RESOURCE_QUOTAS,
            Resources.LIMIT_RANGES);

    private static final Set<String> ROUTINE = Set.of(Resources.LEASES, Resources.EVENTS);

    private final ChangeFeed feed;

    UnreadableRules(ChangeFeed feed) {
        this.feed = feed;
    }

    @Override
    public CompletionStage<Void> check(WriteRequest request) {
        for (ResourceKey unreadable : feed.unreadable()) {
            if (mayRestrict(unreadable, request) && !isExempt(request)) {
                return CompletableFuture.failedFuture(
                        ApiException.forbidden(request.key(), UnreadableObjects.problem(unreadable)));
            }
        }
        return PASS;
    }

    /** Rules of a namespace restrict no deletion. */
    private static boolean mayRestrict(ResourceKey rule, WriteRequest request) {
        return RULES.contains(rule.resource())
                && (rule.namespace().isEmpty()
                        || (rule.namespace().equals(request.key().namespace())
                                && !(request instanceof WriteRequest.Delete)));
    }

    private static boolean isExempt(WriteRequest request) {
        UserInfo caller = request.options().caller();
        return caller.groups().contains(UserInfo.MASTERS)
                || !Origin.of(caller).isPerson()
                || request.subresource().equals("status")
                || ROUTINE.contains(request.key().resource());
    }
}
