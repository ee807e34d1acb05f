package dev.troupe.rbac;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets Troupe's own components write only what their roles allow. They run in the node's process, so their writes do not
 * pass the API server's authorization.
 *
 * <p>A new or restored cluster has no roles yet. Until {@link #rolesExist}, a component without any role has the rights
 * of its default role; otherwise nothing could start. A binding to a role that is still to come does not count.
 */
public final class ComponentAuthorizer {
    /** Nodes have this role without a binding, because Kubernetes binds it to nobody. */
    static final ResourceKey NODE_ROLE = ResourceKey.clusterScoped(Resources.CLUSTER_ROLES, "system:node");

    private static final Logger LOG = LoggerFactory.getLogger(ComponentAuthorizer.class);
    private static final Duration REPORT_AGAIN = Duration.ofMinutes(5);

    private final RbacIndex roles;
    private final ChangeFeed feed;
    private final InstantSource clock;
    private final Map<Refused, Instant> reported = new ConcurrentHashMap<>();
    private volatile boolean rolesExist;

    /** Read only by the first node of a new cluster. */
    private static final class Defaults {
        static final DefaultGrants GRANTS = new DefaultGrants();
    }

    private record Refused(String user, String verb, String resource, String subresource) {}

    public ComponentAuthorizer(RbacIndex roles, ChangeFeed feed, InstantSource clock) {
        this.roles = roles;
        this.feed = feed;
        this.clock = clock;
    }

    /** Notes that the roles have been stored. From now on, only the roles in the database are valid. */
    public void rolesExist() {
        rolesExist = true;
    }

    /**
     * A client that checks each write before it passes it on.
     *
     * @param events tells users which rule is missing
     */
    public ObjectClient check(ObjectClient objects, EventRecorder events) {
        return new Checked(objects, events);
    }

    /** The dependencies of controllers, with a client that checks their writes. */
    public Controller.Context context(ObjectClient objects, EventRecorder events) {
        return new Controller.Context(check(objects, events), feed, events, clock);
    }

    /** As {@link #check}, for a component that does not know its own name: all writes are the caller's. */
    public ObjectClient checkAs(UserInfo caller, ObjectClient objects, EventRecorder events) {
        return new CallerClient(caller, check(objects, events));
    }

    private final class Checked implements ObjectClient {
        private final ObjectClient objects;
        private final EventRecorder events;

        Checked(ObjectClient objects, EventRecorder events) {
            this.objects = objects;
            this.events = events;
        }

        @Override
        public CompletionStage<StoredObject> get(ResourceKey key) {
            return objects.get(key);
        }

        @Override
        public CompletionStage<WriteResponse> write(WriteRequest request) {
            AccessAttributes access = WriteAccess.of(request);
            if (isAllowed(request.options().caller(), request.key().namespace(), access)) {
                return objects.write(request);
            }
            ApiException refusal = WriteAccess.refusal(request, missingRoles(request));
            report(request, access, refusal, events);
            return CompletableFuture.failedFuture(refusal);
        }
    }

    private boolean isAllowed(UserInfo caller, String namespace, AccessAttributes access) {
        if (caller.groups().contains(UserInfo.MASTERS)
                || roles.allowedBy(caller, namespace, access).isPresent()) {
            return true;
        }
        if (caller.groups().contains(UserInfo.NODES)
                && roles.rules(NODE_ROLE).orElse(List.of()).stream().anyMatch(rule -> rule.allows(access))) {
            return true;
        }
        return !rolesExist && !hasRole(caller) && Defaults.GRANTS.allow(caller, access);
    }

    private boolean hasRole(UserInfo caller) {
        return caller.groups().contains(UserInfo.NODES)
                ? roles.rules(NODE_ROLE).isPresent()
                : roles.hasRole(caller.user());
    }

    private String missingRoles(WriteRequest request) {
        return RbacIndex.text(
                roles.missingRoles(request.options().caller(), request.key().namespace()));
    }

    /** A controller repeats a refused write, so the same refusal is reported only every few minutes. */
    private void report(WriteRequest request, AccessAttributes access, ApiException refusal, EventRecorder events) {
        Instant now = clock.instant();
        String user = request.options().caller().user();
        Refused refused = new Refused(user, access.verb(), request.key().resource(), access.subresource());
        Instant last = reported.put(refused, now);
        if (last != null && last.plus(REPORT_AGAIN).isAfter(now)) {
            reported.put(refused, last);
            return;
        }
        PolicyRule missing = PolicyRule.of(access);
        LOG.warn(
                "{}. The missing rule is {}. If it belongs to a default role, the next start of a control node adds it",
                refusal.text(),
                missing.text());
        feed.find(role(request.options().caller()))
                .ifPresent(role -> events.record(
                        role,
                        "",
                        "Warning",
                        "MissingRule",
                        "Refused a write of " + user + ", because no role has the rule " + missing.text(),
                        "role-check"));
    }

    private static ResourceKey role(UserInfo caller) {
        if (caller.groups().contains(UserInfo.NODES)) {
            return NODE_ROLE;
        }
        String name = caller.user().startsWith(UserInfo.CONTROLLER_PREFIX)
                ? "system:controller:" + caller.user().substring(UserInfo.CONTROLLER_PREFIX.length())
                : caller.user();
        return ResourceKey.clusterScoped(Resources.CLUSTER_ROLES, name);
    }
}
