package dev.troupe.api.validation.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.validation.common.ConditionRules;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.SemanticEquality;
import dev.troupe.api.validation.common.Sizes;
import java.util.List;

/**
 * PodCertificateRequests: a spec that never changes, and a status that changes once. The kind's strategy checks the key and the
 * issued certificate.
 */
public final class PodCertificateRequestValidation implements KindValidation {
    private static final List<String> ANSWERS = List.of("Issued", "Denied", "Failed");
    private static final Path CONDITIONS = Path.STATUS.child("conditions");
    private static final int MAX_UID_BYTES = 128;
    private static final long MIN_EXPIRATION_SECONDS = 3600;

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void create(ObjectNode request, Errors errors) {
        JsonNode spec = Fields.object(request, "spec");
        String signer = Fields.text(spec, "signerName");
        SignerNames.check(signer, Path.SPEC.child("signerName"), errors);
        SignerNames.userAnnotations(
                Fields.object(spec, "unverifiedUserAnnotations"), Path.SPEC.child("unverifiedUserAnnotations"), errors);
        reference(spec, "podName", "podUID", errors);
        reference(spec, "serviceAccountName", "serviceAccountUID", errors);
        reference(spec, "nodeName", "nodeUID", errors);
        long seconds = Fields.number(spec, "maxExpirationSeconds");
        long maximum = SignerNames.maxExpirationSeconds(signer);
        if (seconds < MIN_EXPIRATION_SECONDS || seconds > maximum) {
            errors.invalid(
                    Path.SPEC.child("maxExpirationSeconds"),
                    seconds,
                    "must be in the range [" + MIN_EXPIRATION_SECONDS + ", " + maximum + "]");
        }
        if (Fields.text(spec, "stubPKCS10Request").isEmpty()) {
            errors.required(Path.SPEC.child("stubPKCS10Request"));
        }
    }

    private static void reference(JsonNode spec, String nameField, String uidField, Errors errors) {
        String name = Fields.text(spec, nameField);
        errors.invalid(Path.SPEC.child(nameField), name, Names.dnsSubdomain(name));
        String uid = Fields.text(spec, uidField);
        if (uid.isEmpty()) {
            errors.invalid(Path.SPEC.child(uidField), uid, "must not be empty");
        } else if (Sizes.utf8(uid) > MAX_UID_BYTES) {
            errors.tooLong(Path.SPEC.child(uidField), MAX_UID_BYTES);
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        if (!next.path("spec").equals(old.path("spec"))) {
            errors.invalid(Path.SPEC, next.path("spec"), Errors.IMMUTABLE);
        }
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode before = Fields.object(old, "status");
        JsonNode after = Fields.object(next, "status");
        conditions(Fields.list(after, "conditions"), errors);
        if (errors.size() > 0 || SemanticEquality.equal(before, after)) {
            return;
        }
        boolean hasOtherFields =
                after.propertyStream().anyMatch(field -> !field.getKey().equals("conditions"));
        if (!Fields.list(before, "conditions").isEmpty()) {
            errors.invalid(Path.STATUS, after, "immutable after PodCertificateRequest is issued, denied, or failed");
        } else if (Fields.list(after, "conditions").isEmpty()) {
            errors.invalid(
                    Path.STATUS,
                    after,
                    "status is immutable unless transitioning to \"Issued\", \"Denied\", or \"Failed\"");
        } else if (hasOtherFields && !Conditions.isTrue(next, "Issued")) {
            errors.invalid(
                    Path.STATUS,
                    after,
                    "non-condition status fields must be empty when denying or failing the PodCertificateRequest");
        }
    }

    private static void conditions(JsonNode conditions, Errors errors) {
        for (int i = 0; i < conditions.size(); i++) {
            Path at = CONDITIONS.index(i);
            String type = Fields.text(conditions.get(i), "type");
            String status = Fields.text(conditions.get(i), "status");
            if (!ANSWERS.contains(type)) {
                errors.notSupported(at.child("type"), type, ANSWERS);
            } else if (i > 0) {
                errors.invalid(
                        at.child("type"),
                        type,
                        "There may be at most one condition with type \"Issued\", \"Denied\", or \"Failed\"");
            } else if (!status.equals("True")) {
                errors.notSupported(at.child("status"), status, List.of("True"));
            }
        }
        ConditionRules.check(conditions, CONDITIONS, errors);
    }
}
