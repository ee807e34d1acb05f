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
public final class UnreadableRules implements AdmissionPlugin {
    private static final Set<String> HOOKS = Set.of(
            Resources.MUTATING_WEBHOOKS,
            Resources.VALIDATING_WEBHOOKS,
            Resources.MUTATING_POLICIES,
            Resources.MUTATING_POLICY_BINDINGS,
            Resources.VALIDATING_POLICIES,
            Resources.VALIDATING_POLICY_BINDINGS);

    private static final Set<String> LIMITS = Set.of(Resources.RESOURCE_QUOTAS, Resources.LIMIT_RANGES);
    private static final Set<String> LIMITED_SUBRESOURCES = Set.of("", "resize");
    private static final Set<String> ROUTINE = Set.of(Resources.LEASES, Resources.EVENTS);

    private final ChangeFeed feed;

    UnreadableRules(ChangeFeed feed) {
        this.feed = feed;
    }

    @Override
    public CompletionStage<Void> check(WriteRequest request) {
        for (ResourceKey unreadable : feed.unreadable()) {
            if (mayRestrict(unreadable, request) && !isExempt(request.options().caller()) && !isRoutine(request)) {
                return CompletableFuture.failedFuture(refusal(request.key(), unreadable));
            }
        }
        return PASS;
    }

    /** @throws ApiException if an unreadable webhook or policy might refuse a connection to this object */
    public void checkConnection(ResourceKey target, UserInfo caller) {
        for (ResourceKey unreadable : feed.unreadable()) {
            if (HOOKS.contains(unreadable.resource()) && !isExempt(caller)) {
                throw refusal(target, unreadable);
            }
        }
    }

    private static boolean mayRestrict(ResourceKey rule, WriteRequest request) {
        return HOOKS.contains(rule.resource())
                || (LIMITS.contains(rule.resource())
                        && rule.namespace().equals(request.key().namespace())
                        && !(request instanceof WriteRequest.Delete)
                        && LIMITED_SUBRESOURCES.contains(request.subresource()));
    }

    private static boolean isExempt(UserInfo caller) {
        return caller.groups().contains(UserInfo.MASTERS) || !Origin.of(caller).isPerson();
    }

    private static boolean isRoutine(WriteRequest request) {
        return request.subresource().equals("status")
                || ROUTINE.contains(request.key().resource());
    }

    private static ApiException refusal(ResourceKey target, ResourceKey unreadable) {
        return ApiException.forbidden(target, UnreadableObjects.problem(unreadable));
    }
}
