package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates the ResourceClaims in a Pod's status, where a write changes them. */
final class ClaimStatusesRules {
    private static final String STATUSES = "resourceClaimStatuses";
    private static final String EXTENDED = "extendedResourceClaimStatus";
    private static final String CLAIM = "resourceClaimName";

    private ClaimStatusesRules() {}

    static void check(JsonNode spec, JsonNode before, JsonNode after, Errors errors) {
        if (!before.path(STATUSES).equals(after.path(STATUSES))) {
            statuses(spec, Fields.list(after, STATUSES), errors);
        }
        if (Fields.has(after, EXTENDED) && !before.path(EXTENDED).equals(after.path(EXTENDED))) {
            extended(Fields.object(after, EXTENDED), errors);
        }
    }

    private static void statuses(JsonNode spec, JsonNode statuses, Errors errors) {
        List<String> entries = Fields.list(spec, "resourceClaims").findValuesAsText("name");
        Set<String> seen = new HashSet<>();
        int i = 0;
        for (JsonNode status : statuses) {
            Path path = Path.STATUS.child(STATUSES).index(i++);
            String name = Fields.text(status, "name");
            if (!entries.contains(name)) {
                errors.invalid(path.child("name"), name, "must match the name of an entry in `spec.resourceClaims`");
            }
            if (!seen.add(name)) {
                errors.duplicate(path.child("name"), name);
            }
            if (Fields.has(status, CLAIM)) {
                String claim = Fields.text(status, CLAIM);
                errors.invalid(path.child(CLAIM), claim, Names.dnsSubdomain(claim));
            }
        }
    }

    private static void extended(JsonNode status, Errors errors) {
        Path path = Path.STATUS.child(EXTENDED);
        if (Fields.list(status, "requestMappings").isEmpty()) {
            errors.required(path.child("requestMappings"), "at least one request mapping is required");
        }
        String claim = Fields.text(status, CLAIM);
        if (claim.isEmpty()) {
            errors.required(path.child(CLAIM));
        } else {
            errors.invalid(path.child(CLAIM), claim, Names.dnsSubdomain(claim));
        }
    }
}
