package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates CSIDrivers: their features and the information that they require. */
public final class CsiDriverValidation implements KindValidation {
    private static final List<String> POLICIES = List.of("File", "None", "ReadWriteOnceWithFSType");
    private static final List<String> MODES = List.of("Persistent", "Ephemeral");
    private static final long PERIOD_MIN_SECONDS = 10;
    private static final long TOKEN_MIN_SECONDS = 600;
    private static final long TOKEN_MAX_SECONDS = 1L << 32;

    /** An error in Kubernetes' path, which is kept because clients may rely on it. */
    private static final Path ATTACH = Path.SPEC.child("attachedRequired");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode driver, Errors errors) {
        JsonNode spec = Fields.object(driver, "spec");
        required(spec, "attachRequired", ATTACH, errors);
        for (String field : new String[] {"podInfoOnMount", "storageCapacity", "seLinuxMount"}) {
            required(spec, field, Path.SPEC.child(field), errors);
        }
        String policy = Fields.text(spec, "fsGroupPolicy");
        if (Fields.has(spec, "fsGroupPolicy") && !POLICIES.contains(policy)) {
            errors.notSupported(Path.SPEC.child("fsGroupPolicy"), policy, POLICIES);
        }
        JsonNode tokens = Fields.list(spec, "tokenRequests");
        tokens(tokens, Path.SPEC.child("tokenRequests"), errors);
        for (JsonNode mode : Fields.list(spec, "volumeLifecycleModes")) {
            if (!MODES.contains(Fields.text(mode))) {
                errors.notSupported(Path.SPEC.child("volumeLifecycleModes"), Fields.text(mode), MODES);
            }
        }
        Long period = Fields.optionalNumber(spec, "nodeAllocatableUpdatePeriodSeconds");
        if (period != null && period < PERIOD_MIN_SECONDS) {
            errors.invalid(
                    Path.SPEC.child("nodeAllocatableUpdatePeriodSeconds"),
                    period,
                    "must be greater than or equal to 10 seconds");
        }
        if (Fields.has(spec, "serviceAccountTokenInSecrets") && tokens.isEmpty()) {
            errors.invalid(
                    Path.SPEC.child("serviceAccountTokenInSecrets"),
                    spec.path("serviceAccountTokenInSecrets"),
                    "serviceAccountTokenInSecrets is set but no tokenRequests are specified");
        }
    }

    private static void required(JsonNode spec, String field, Path path, Errors errors) {
        if (!Fields.has(spec, field)) {
            errors.required(path);
        }
    }

    private static void tokens(JsonNode tokens, Path path, Errors errors) {
        Set<String> audiences = new HashSet<>();
        int i = 0;
        for (JsonNode token : tokens) {
            Path at = path.index(i++);
            String audience = Fields.text(token, "audience");
            if (!audiences.add(audience)) {
                errors.duplicate(at.child("audience"), audience);
                continue;
            }
            Long seconds = Fields.optionalNumber(token, "expirationSeconds");
            if (seconds != null && seconds < TOKEN_MIN_SECONDS) {
                errors.invalid(
                        at.child("expirationSeconds"), seconds, "may not specify a duration less than 10 minutes");
            }
            if (seconds != null && seconds > TOKEN_MAX_SECONDS) {
                errors.invalid(
                        at.child("expirationSeconds"), seconds, "may not specify a duration larger than 2^32 seconds");
            }
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode before = Fields.object(old, "spec");
        JsonNode after = Fields.object(next, "spec");
        StorageRules.fixed(before, after, "attachRequired", ATTACH, errors);
        StorageRules.fixed(before, after, "volumeLifecycleModes", Path.SPEC.child("volumeLifecycleModes"), errors);
    }
}
