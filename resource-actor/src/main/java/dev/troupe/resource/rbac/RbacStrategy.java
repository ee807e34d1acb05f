package dev.troupe.resource.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.rbac.AccessAttributes;
import dev.troupe.rbac.PolicyRule;
import dev.troupe.rbac.RbacIndex;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Roles and bindings: users can grant only permissions that they have, unless they have the verb {@code escalate} or
 * {@code bind} for the role.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping">
 *     privilege escalation prevention in Kubernetes</a>
 */
public final class RbacStrategy implements ResourceStrategy {
    private static final String GROUP = "rbac.authorization.k8s.io";

    private static final List<String> UNCHECKED =
            List.of("ownerReferences", "finalizers", "managedFields", "resourceVersion");

    /** Four lists with a hundred items each would take minutes to check, and fill the heap. */
    private static final int MAX_PERMISSIONS = 100_000;

    private final RbacIndex roles;

    public RbacStrategy(RbacIndex roles) {
        this.roles = roles;
    }

    @Override
    public void authorize(UserInfo caller, @Nullable StoredObject stored, StoredObject written) {
        if (caller.groups().contains(UserInfo.MASTERS)) {
            return;
        }
        ResourceKey key = written.key();
        ObjectNode before = stored == null ? null : stored.tree();
        ObjectNode next = written.tree();
        if (before != null && content(before).equals(content(next))) {
            return;
        }
        switch (key.resource()) {
            case Resources.ROLES, Resources.CLUSTER_ROLES -> role(caller, key, before, next);
            default -> binding(caller, key, next);
        }
    }

    private void role(UserInfo caller, ResourceKey key, @Nullable JsonNode before, JsonNode next) {
        if (may(caller, "escalate", key.namespace(), key)) {
            return;
        }
        List<PolicyRule> held = roles.rules(caller, key.namespace());
        check(caller, key, PolicyRule.of(next), held);
        if ((collects(next) || (before != null && collects(before))) && !PolicyRule.coverEverything(held)) {
            throw ApiException.forbidden(key, "must have cluster-admin privileges to use the aggregationRule");
        }
    }

    private void binding(UserInfo caller, ResourceKey key, JsonNode next) {
        ResourceKey role = RbacIndex.role(key.namespace(), next.path("roleRef"));
        if (may(caller, "bind", key.namespace(), role)) {
            return;
        }
        List<PolicyRule> granted = roles.rules(role).orElseThrow(() -> ApiException.notFound(role));
        check(caller, key, granted, roles.rules(caller, key.namespace()));
    }

    /**
     * What a change needs rights for: everything except the fields that the garbage collector writes. Labels count, since
     * aggregated roles select others by them.
     */
    private static ObjectNode content(ObjectNode object) {
        ObjectNode content = object.deepCopy();
        Json.child(content, "metadata").remove(UNCHECKED);
        return content;
    }

    private static boolean collects(JsonNode role) {
        return !role.path("aggregationRule").path("clusterRoleSelectors").isEmpty();
    }

    private boolean may(UserInfo caller, String verb, String namespace, ResourceKey role) {
        String plural = role.resource().substring(0, role.resource().indexOf('.'));
        return roles.allowedBy(caller, namespace, AccessAttributes.resource(verb, GROUP, plural, "", role.name()))
                .isPresent();
    }

    private static void check(UserInfo caller, ResourceKey key, List<PolicyRule> granted, List<PolicyRule> held) {
        if (granted.stream().mapToDouble(PolicyRule::permissions).sum() > MAX_PERMISSIONS) {
            throw ApiException.forbidden(
                    key,
                    "the role has more than " + MAX_PERMISSIONS
                            + " combinations of verbs, groups, resources and names, so only a user with the verb escalate or bind may grant it");
        }
        List<PolicyRule> missing =
                granted.stream().filter(rule -> !rule.isCoveredBy(held)).toList();
        if (!missing.isEmpty()) {
            throw ApiException.forbidden(
                    key,
                    "user " + quoted(caller.user()) + " (groups=" + quoted(caller.groups())
                            + ") is attempting to grant RBAC permissions not currently held:\n"
                            + missing.stream().map(PolicyRule::text).collect(Collectors.joining("\n")));
        }
    }

    private static String quoted(String text) {
        return Json.mapper().getNodeFactory().textNode(text).toString();
    }

    private static String quoted(List<String> texts) {
        return texts.stream().map(RbacStrategy::quoted).collect(Collectors.joining(" ", "[", "]"));
    }
}
