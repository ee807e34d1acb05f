package dev.troupe.api.validation.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** CertificateSigningRequests: a request in PEM, for a signer, which somebody approves or denies. */
public final class CertificateRequestValidation implements KindValidation {
    private static final Pattern SIGNER = Pattern.compile("[a-z0-9.-]+\\.[a-z0-9.-]+/.+");
    private static final long SHORTEST_SECONDS = 600;
    private static final String LEGACY = "kubernetes.io/legacy-unknown";
    private static final Path CONDITIONS = Path.STATUS.child("conditions");

    /** Conditions that are only true, and stay. */
    private static final List<String> LASTING = List.of("Approved", "Denied", "Failed");

    private static final List<String> USAGES = List.of(
            "any",
            "cert sign",
            "client auth",
            "code signing",
            "content commitment",
            "crl sign",
            "data encipherment",
            "decipher only",
            "digital signature",
            "email protection",
            "encipher only",
            "ipsec end system",
            "ipsec tunnel",
            "ipsec user",
            "key agreement",
            "key encipherment",
            "microsoft sgc",
            "netscape sgc",
            "ocsp signing",
            "s/mime",
            "server auth",
            "signing",
            "timestamping");

    @Override
    public NameRule names() {
        return NameRule.PATH_SEGMENT;
    }

    /** The spec is immutable, so that requests of earlier releases stay valid. */
    @Override
    public void create(ObjectNode request, Errors errors) {
        JsonNode spec = Fields.object(request, "spec");
        if (Fields.text(spec, "request").isEmpty()) {
            errors.invalid(
                    Path.SPEC.child("request"), NullNode.getInstance(), "PEM block type must be CERTIFICATE REQUEST");
        }
        usages(Fields.list(spec, "usages"), errors);
        String signer = Fields.text(spec, "signerName");
        if (signer.isEmpty()) {
            errors.required(Path.SPEC.child("signerName"), "");
        } else if (signer.equals(LEGACY)) {
            errors.invalid(
                    Path.SPEC.child("signerName"), signer, "the legacy signerName is not allowed via this API version");
        } else if (!SIGNER.matcher(signer).matches()) {
            errors.invalid(
                    Path.SPEC.child("signerName"),
                    signer,
                    "must be a fully qualified domain and path of the form 'example.com/signer-name'");
        }
        Long seconds = Fields.optionalNumber(spec, "expirationSeconds");
        if (seconds != null && seconds < SHORTEST_SECONDS) {
            errors.invalid(
                    Path.SPEC.child("expirationSeconds"),
                    seconds,
                    "may not specify a duration less than 600 seconds (10 minutes)");
        }
    }

    private static void usages(JsonNode usages, Errors errors) {
        if (usages.isEmpty()) {
            errors.required(Path.SPEC.child("usages"), "");
        }
        Set<String> seen = new HashSet<>();
        int i = 0;
        for (JsonNode usage : usages) {
            Path at = Path.SPEC.child("usages").index(i++);
            if (!USAGES.contains(usage.asText())) {
                errors.notSupported(at, usage.asText(), USAGES);
            }
            if (!seen.add(usage.asText())) {
                errors.duplicate(at, usage.asText());
            }
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode before = conditions(old);
        JsonNode after = conditions(next);
        for (String type : LASTING) {
            if (count(after, type) < count(before, type)) {
                errors.forbidden(CONDITIONS, "updates may not remove a condition of type \"" + type + '"');
            }
        }
        if (!after.equals(before)) {
            check(before, after, errors);
        }
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        update(old, next, errors);
        String before = Fields.text(Fields.object(old, "status"), "certificate");
        String after = Fields.text(Fields.object(next, "status"), "certificate");
        if (after.equals(before)) {
            return;
        }
        Path at = Path.STATUS.child("certificate");
        if (!before.isEmpty()) {
            errors.forbidden(at, "updates may not modify existing certificate content");
        }
        if (!after.isEmpty() && !pem(after).contains("-----BEGIN CERTIFICATE-----")) {
            errors.invalid(at, "<certificate data>", "must contain at least one CERTIFICATE PEM block");
        }
    }

    private static JsonNode conditions(ObjectNode request) {
        return Fields.list(Fields.object(request, "status"), "conditions");
    }

    private static long count(JsonNode conditions, String type) {
        return conditions
                .valueStream()
                .filter(condition -> Fields.text(condition, "type").equals(type))
                .count();
    }

    /** Tolerates what the conditions before had already. */
    private static void check(JsonNode before, JsonNode conditions, Errors errors) {
        Set<String> seen = new HashSet<>();
        int i = 0;
        for (JsonNode condition : conditions) {
            Path at = CONDITIONS.index(i++);
            String type = Fields.text(condition, "type");
            String status = Fields.text(condition, "status");
            if (type.isEmpty() && count(before, "") == 0) {
                errors.required(at.child("type"), "");
            }
            List<String> allowed = LASTING.contains(type) ? List.of("True") : List.of("False", "True", "Unknown");
            if (status.isEmpty()) {
                errors.required(at.child("status"), "");
            } else if (!allowed.contains(status)) {
                errors.notSupported(at.child("status"), status, allowed);
            }
            if (!seen.add(type) && count(before, type) < 2) {
                errors.duplicate(at.child("type"), type);
            }
        }
        if (isContradiction(conditions) && !isContradiction(before)) {
            errors.invalid(CONDITIONS, conditions, "Approved and Denied conditions are mutually exclusive");
        }
    }

    private static boolean isContradiction(JsonNode conditions) {
        return count(conditions, "Approved") > 0 && count(conditions, "Denied") > 0;
    }

    private static String pem(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), StandardCharsets.US_ASCII);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
