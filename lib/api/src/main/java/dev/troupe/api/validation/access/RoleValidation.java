package dev.troupe.api.validation.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;

/** Roles and ClusterRoles. A rule is about resources or about paths; paths belong to no namespace. */
public final class RoleValidation implements KindValidation {
    public static final RoleValidation ROLE = new RoleValidation(true);
    public static final RoleValidation CLUSTER_ROLE = new RoleValidation(false);

    private final boolean namespaced;

    private RoleValidation(boolean namespaced) {
        this.namespaced = namespaced;
    }

    @Override
    public NameRule names() {
        return NameRule.PATH_SEGMENT;
    }

    @Override
    public void content(ObjectNode role, Errors errors) {
        int i = 0;
        for (JsonNode rule : Fields.list(role, "rules")) {
            rule(rule, Path.root("rules").index(i++), errors);
        }
        JsonNode aggregation = Fields.object(role, "aggregationRule");
        if (!aggregation.isMissingNode()) {
            Path selectors = Path.root("aggregationRule").child("clusterRoleSelectors");
            JsonNode list = Fields.list(aggregation, "clusterRoleSelectors");
            if (list.isEmpty()) {
                errors.required(selectors, "at least one clusterRoleSelector required if aggregationRule is non-nil");
            }
            int j = 0;
            for (JsonNode selector : list) {
                LabelRules.selector(selector, selectors.index(j++), errors);
            }
        }
    }

    private void rule(JsonNode rule, Path path, Errors errors) {
        if (Fields.list(rule, "verbs").isEmpty()) {
            errors.required(path.child("verbs"), "verbs must contain at least one value");
        }
        JsonNode urls = Fields.list(rule, "nonResourceURLs");
        boolean resources = !Fields.list(rule, "apiGroups").isEmpty()
                || !Fields.list(rule, "resources").isEmpty()
                || !Fields.list(rule, "resourceNames").isEmpty();
        if (!urls.isEmpty()) {
            if (namespaced) {
                errors.invalid(
                        path.child("nonResourceURLs"), urls, "namespaced rules cannot apply to non-resource URLs");
            }
            if (resources) {
                errors.invalid(
                        path.child("nonResourceURLs"),
                        urls,
                        "rules cannot apply to both regular resources and non-resource URLs");
            }
            return;
        }
        if (Fields.list(rule, "apiGroups").isEmpty()) {
            errors.required(path.child("apiGroups"), "resource rules must supply at least one api group");
        }
        if (Fields.list(rule, "resources").isEmpty()) {
            errors.required(path.child("resources"), "resource rules must supply at least one resource");
        }
    }
}
