package dev.troupe.api.validation.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** RoleBindings and ClusterRoleBindings: one role, which stays, and any number of subjects. */
public final class RoleBindingValidation implements KindValidation {
    public static final RoleBindingValidation ROLE_BINDING = new RoleBindingValidation(true);
    public static final RoleBindingValidation CLUSTER_ROLE_BINDING = new RoleBindingValidation(false);

    private static final String GROUP = "rbac.authorization.k8s.io";

    private final boolean namespaced;
    private final List<String> roleKinds;

    /** @param namespaced whether a Role may be bound too */
    private RoleBindingValidation(boolean namespaced) {
        this.namespaced = namespaced;
        this.roleKinds = namespaced ? List.of("Role", "ClusterRole") : List.of("ClusterRole");
    }

    @Override
    public NameRule names() {
        return NameRule.PATH_SEGMENT;
    }

    @Override
    public void content(ObjectNode binding, Errors errors) {
        JsonNode role = Fields.object(binding, "roleRef");
        Path path = Path.root("roleRef");
        if (!Fields.text(role, "apiGroup").equals(GROUP)) {
            errors.notSupported(path.child("apiGroup"), Fields.text(role, "apiGroup"), List.of(GROUP));
        }
        if (!roleKinds.contains(Fields.text(role, "kind"))) {
            errors.notSupported(path.child("kind"), Fields.text(role, "kind"), roleKinds);
        }
        String name = Fields.text(role, "name");
        if (name.isEmpty()) {
            errors.required(path.child("name"));
        } else {
            errors.invalid(path.child("name"), name, Names.pathSegment(name));
        }
        int i = 0;
        for (JsonNode subject : Fields.list(binding, "subjects")) {
            subject(subject, Path.root("subjects").index(i++), errors);
        }
    }

    /** In a RoleBinding, a service account without a namespace is one of the binding's namespace. */
    private void subject(JsonNode subject, Path path, Errors errors) {
        String name = Fields.text(subject, "name");
        if (name.isEmpty()) {
            errors.required(path.child("name"));
        }
        String group = Fields.text(subject, "apiGroup");
        String kind = Fields.text(subject, "kind");
        switch (kind) {
            case "ServiceAccount" -> {
                if (!name.isEmpty()) {
                    errors.invalid(path.child("name"), name, Names.dnsSubdomain(name));
                }
                if (!group.isEmpty()) {
                    errors.notSupported(path.child("apiGroup"), group, List.of(""));
                }
                if (!namespaced && Fields.text(subject, "namespace").isEmpty()) {
                    errors.required(path.child("namespace"));
                }
            }
            case "User", "Group" -> {
                if (!group.equals(GROUP)) {
                    errors.notSupported(path.child("apiGroup"), group, List.of(GROUP));
                }
            }
            default -> errors.notSupported(path.child("kind"), kind, List.of("ServiceAccount", "User", "Group"));
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        if (!old.path("roleRef").equals(next.path("roleRef"))) {
            errors.invalid(Path.root("roleRef"), next.path("roleRef"), "cannot change roleRef");
        }
    }
}
