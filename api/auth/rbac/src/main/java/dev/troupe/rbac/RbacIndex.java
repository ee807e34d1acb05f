package dev.troupe.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The roles and bindings of a cluster by subject. A decision reads only the bindings of the user and of the user's
 * groups. The index follows the change feed. Thread-safe.
 */
public final class RbacIndex {
    private static final String ACCOUNT_PREFIX = "system:serviceaccount:";

    private final Map<ResourceKey, List<PolicyRule>> roles = new ConcurrentHashMap<>();
    private final Map<Scope, Set<Grant>> grants = new ConcurrentHashMap<>();
    private final Map<ResourceKey, Set<Entry>> bindings = new ConcurrentHashMap<>();

    /** @param namespace where the bindings are valid; empty for the whole cluster */
    private record Scope(boolean group, String subject, String namespace) {}

    /**
     * A role that a binding grants.
     *
     * @param binding a RoleBinding or ClusterRoleBinding
     * @param role a Role or ClusterRole, which may not exist
     */
    public record Grant(ResourceKey binding, ResourceKey role) {}

    private record Entry(Scope scope, Grant grant) {}

    /** Reads the existing objects and subscribes to changes. */
    public RbacIndex(ChangeFeed feed) {
        for (String resource : List.of(
                Resources.ROLES, Resources.CLUSTER_ROLES, Resources.ROLE_BINDINGS, Resources.CLUSTER_ROLE_BINDINGS)) {
            feed.follow(FeedFilter.of(resource), this::changed);
        }
    }

    private void changed(Change change) {
        if (change.type() == Change.Type.DELETED) {
            remove(change.object().key());
        } else {
            put(change.object());
        }
    }

    private void put(StoredObject object) {
        ResourceKey key = object.key();
        switch (key.resource()) {
            case Resources.ROLES, Resources.CLUSTER_ROLES -> roles.put(key, PolicyRule.of(object.tree()));
            default -> {
                Set<Entry> next = entries(key, object.tree());
                Set<Entry> before = bindings.put(key, next);
                // Additions come first, so that unchanged grants stay valid while a binding changes.
                next.forEach(entry -> grants.computeIfAbsent(entry.scope(), scope -> ConcurrentHashMap.newKeySet())
                        .add(entry.grant()));
                if (before != null) {
                    before.stream().filter(entry -> !next.contains(entry)).forEach(this::remove);
                }
            }
        }
    }

    private void remove(ResourceKey key) {
        roles.remove(key);
        Set<Entry> before = bindings.remove(key);
        if (before != null) {
            before.forEach(this::remove);
        }
    }

    private void remove(Entry entry) {
        grants.computeIfPresent(entry.scope(), (scope, all) -> {
            all.remove(entry.grant());
            return all.isEmpty() ? null : all;
        });
    }

    private static Set<Entry> entries(ResourceKey binding, JsonNode tree) {
        Grant grant = new Grant(binding, role(binding.namespace(), tree.path("roleRef")));
        Set<Entry> entries = new HashSet<>();
        for (JsonNode subject : tree.path("subjects")) {
            boolean group = Json.text(subject, "kind").equals("Group");
            entries.add(new Entry(new Scope(group, subject(subject, binding.namespace()), binding.namespace()), grant));
        }
        return entries;
    }

    /**
     * The name of a user or group; service accounts are users with a long name.
     *
     * @param namespace the namespace of the binding, and of service accounts without one
     */
    static String subject(JsonNode subject, String namespace) {
        String name = Json.text(subject, "name");
        if (!Json.text(subject, "kind").equals("ServiceAccount")) {
            return name;
        }
        String own = Json.text(subject, "namespace");
        return ACCOUNT_PREFIX + (own.isEmpty() ? namespace : own) + ':' + name;
    }

    /** The role that a {@code roleRef} names in a binding of this namespace. */
    public static ResourceKey role(String namespace, JsonNode reference) {
        String name = Json.text(reference, "name");
        return Json.text(reference, "kind").equals("Role")
                ? new ResourceKey(Resources.ROLES, namespace, name)
                : ResourceKey.clusterScoped(Resources.CLUSTER_ROLES, name);
    }

    /** The rules of a role; empty if there is no such role. */
    public Optional<List<PolicyRule>> rules(ResourceKey role) {
        return Optional.ofNullable(roles.get(role));
    }

    /**
     * The grant that allows a request.
     *
     * @param namespace the namespace of the request; empty for the cluster scope and for all namespaces
     */
    public Optional<Grant> allowedBy(UserInfo caller, String namespace, AccessAttributes request) {
        Grant[] found = new Grant[1];
        visit(caller, namespace, (grant, rules) -> {
            for (PolicyRule rule : rules) {
                if (rule.allows(request)) {
                    found[0] = grant;
                    return true;
                }
            }
            return false;
        });
        return Optional.ofNullable(found[0]);
    }

    /** All rules that apply to the caller in a namespace. */
    public List<PolicyRule> rules(UserInfo caller, String namespace) {
        Set<ResourceKey> seen = new HashSet<>();
        List<PolicyRule> all = new ArrayList<>();
        visit(caller, namespace, (grant, rules) -> {
            if (seen.add(grant.role())) {
                all.addAll(rules);
            }
            return false;
        });
        return all;
    }

    /** Roles that are bound to the caller but do not exist. */
    public List<ResourceKey> missingRoles(UserInfo caller, String namespace) {
        List<ResourceKey> missing = new ArrayList<>();
        visitGrants(caller, namespace, grant -> {
            if (!roles.containsKey(grant.role())) {
                missing.add(grant.role());
            }
            return false;
        });
        return missing;
    }

    /** Whether a ClusterRoleBinding gives this user a role that exists. */
    boolean hasRole(String user) {
        return visitScope(new Scope(false, user, ""), grant -> roles.containsKey(grant.role()));
    }

    /** Missing roles in kube-apiserver's words; empty for none. */
    static String text(List<ResourceKey> missing) {
        List<String> texts = missing.stream()
                .map(role -> role.resource().replaceFirst("s\\.", ".") + " \"" + role.name() + "\" not found")
                .toList();
        return switch (texts.size()) {
            case 0 -> "";
            case 1 -> ": RBAC: " + texts.getFirst();
            default -> ": RBAC: [" + String.join(", ", texts) + ']';
        };
    }

    private void visit(UserInfo caller, String namespace, BiPredicate<Grant, List<PolicyRule>> until) {
        visitGrants(caller, namespace, grant -> {
            List<PolicyRule> rules = roles.get(grant.role());
            return rules != null && until.test(grant, rules);
        });
    }

    private void visitGrants(UserInfo caller, String namespace, Predicate<Grant> until) {
        if (visitScope(new Scope(false, caller.user(), ""), until)
                || (!namespace.isEmpty() && visitScope(new Scope(false, caller.user(), namespace), until))) {
            return;
        }
        for (String group : caller.groups()) {
            if (visitScope(new Scope(true, group, ""), until)
                    || (!namespace.isEmpty() && visitScope(new Scope(true, group, namespace), until))) {
                return;
            }
        }
    }

    private boolean visitScope(Scope scope, Predicate<Grant> until) {
        for (Grant grant : grants.getOrDefault(scope, Set.of())) {
            if (until.test(grant)) {
                return true;
            }
        }
        return false;
    }
}
