package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.access.SignerNames;
import dev.troupe.api.validation.access.TrustBundleValidation;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.FilePaths;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Validates {@code projected} volumes, which combine files of several sources in one directory. */
final class ProjectionRules {
    private static final long TOKEN_SECONDS_MIN = 600;
    private static final long TOKEN_SECONDS_MAX = 1L << 32;
    private static final long CERTIFICATE_SECONDS_MIN = 3600;
    private static final List<String> KEY_TYPES =
            List.of("RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519");
    private static final String CONFLICT = "conflicting duplicate paths";

    private ProjectionRules() {}

    static void check(JsonNode projected, Path path, Errors errors) {
        FilePaths.mode(projected, "defaultMode", path, errors);
        FilePaths.Taken taken = new FilePaths.Taken();
        int i = 0;
        for (JsonNode source : Fields.list(projected, "sources")) {
            Path at = path.child("sources").index(i++);
            int given = 0;
            for (String kind : new String[] {"secret", "configMap"}) {
                if (Fields.has(source, kind)) {
                    given++;
                    files(source.path(kind), taken, at.child(kind), path, errors);
                }
            }
            if (Fields.has(source, "downwardAPI")) {
                given++;
                downward(source.path("downwardAPI"), taken, at.child("downwardAPI"), path, errors);
            }
            if (Fields.has(source, "serviceAccountToken")) {
                given++;
                token(source.path("serviceAccountToken"), at.child("serviceAccountToken"), path, errors);
            }
            if (Fields.has(source, "clusterTrustBundle")) {
                given++;
                bundle(source.path("clusterTrustBundle"), taken, at.child("clusterTrustBundle"), path, errors);
            }
            if (Fields.has(source, "podCertificate")) {
                given++;
                certificate(source.path("podCertificate"), taken, at.child("podCertificate"), path, errors);
            }
            if (given > 1) {
                errors.forbidden(at, "may not specify more than 1 volume type per source");
            }
        }
    }

    private static void files(JsonNode source, FilePaths.Taken taken, Path at, Path volume, Errors errors) {
        String name = Fields.text(source, "name");
        if (name.isEmpty()) {
            errors.required(at.child("name"));
        }
        FilePaths.items(source, at, errors);
        for (JsonNode item : Fields.list(source, "items")) {
            if (!taken.take(Fields.text(item, "path"))) {
                errors.invalid(volume, name, CONFLICT);
            }
        }
    }

    private static void downward(JsonNode source, FilePaths.Taken taken, Path at, Path volume, Errors errors) {
        DownwardRules.files(source, at, errors);
        for (JsonNode file : Fields.list(source, "items")) {
            String target = Fields.text(file, "path");
            if (!taken.take(target)) {
                errors.invalid(volume, target, CONFLICT);
            }
        }
    }

    private static void token(JsonNode token, Path at, Path volume, Errors errors) {
        long seconds = Fields.number(token, "expirationSeconds");
        Path expiration = at.child("expirationSeconds");
        if (seconds < TOKEN_SECONDS_MIN) {
            errors.invalid(expiration, seconds, "may not specify a duration less than 10 minutes");
        } else if (seconds > TOKEN_SECONDS_MAX) {
            errors.invalid(expiration, seconds, "may not specify a duration larger than 2^32 seconds");
        }
        String target = Fields.text(token, "path");
        if (target.isEmpty()) {
            errors.required(volume.child("path"));
        } else {
            FilePaths.descendingUnreserved(target, volume.child("path"), errors);
        }
    }

    private static void bundle(JsonNode bundle, FilePaths.Taken taken, Path at, Path volume, Errors errors) {
        boolean named = Fields.has(bundle, "name");
        boolean signed = Fields.has(bundle, "signerName");
        if (named && signed) {
            errors.invalid(at, bundle, "only one of name and signerName may be used");
        } else if (named) {
            bundleByName(bundle, at, errors);
        } else if (signed) {
            bundlesOfSigner(bundle, at, errors);
        } else {
            errors.required(at, "either name or signerName must be specified");
        }
        String target = Fields.text(bundle, "path");
        if (target.isEmpty()) {
            errors.required(at.child("path"));
        }
        file(target, taken, at.child("path"), volume, errors);
    }

    private static void bundleByName(JsonNode bundle, Path at, Errors errors) {
        String name = Fields.text(bundle, "name");
        if (name.isEmpty()) {
            errors.required(at.child("name"), "must be a valid object name");
        }
        String signer = name.substring(0, Math.max(0, name.lastIndexOf(':'))).replace(':', '/');
        for (String message : TrustBundleValidation.nameErrors(name, signer)) {
            errors.invalid(at.child("name"), name, "not a valid clustertrustbundlename: " + message);
        }
        if (Fields.has(bundle, "labelSelector")) {
            errors.invalid(
                    at.child("labelSelector"),
                    bundle.path("labelSelector"),
                    "labelSelector must be unset if name is specified");
        }
    }

    private static void bundlesOfSigner(JsonNode bundle, Path at, Errors errors) {
        String signer = Fields.text(bundle, "signerName");
        if (signer.isEmpty()) {
            errors.required(at.child("signerName"), "must be a valid signer name");
        }
        SignerNames.check(signer, at.child("signerName"), errors);
        LabelRules.selector(Fields.object(bundle, "labelSelector"), at.child("labelSelector"), errors);
    }

    private static void certificate(JsonNode certificate, FilePaths.Taken taken, Path at, Path volume, Errors errors) {
        String signer = Fields.text(certificate, "signerName");
        SignerNames.check(signer, at.child("signerName"), errors);
        SignerNames.userAnnotations(Fields.object(certificate, "userAnnotations"), at.child("userAnnotations"), errors);
        String keyType = Fields.text(certificate, "keyType");
        if (!KEY_TYPES.contains(keyType)) {
            errors.notSupported(at.child("keyType"), keyType, KEY_TYPES);
        }
        Long seconds = Fields.optionalNumber(certificate, "maxExpirationSeconds");
        long maximum = SignerNames.maxExpirationSeconds(signer);
        Path expiration = at.child("maxExpirationSeconds");
        if (seconds != null && seconds < CERTIFICATE_SECONDS_MIN) {
            errors.invalid(
                    expiration, seconds, "if provided, maxExpirationSeconds must be >= " + CERTIFICATE_SECONDS_MIN);
        } else if (seconds != null && seconds > maximum) {
            errors.invalid(expiration, seconds, "if provided, maxExpirationSeconds must be <= " + maximum);
        }
        boolean hasFile = false;
        for (String field : List.of("credentialBundlePath", "keyPath", "certificateChainPath")) {
            String target = Fields.text(certificate, field);
            if (!target.isEmpty()) {
                hasFile = true;
                file(target, taken, at.child(field), volume, errors);
            }
        }
        if (!hasFile) {
            errors.required(at, "specify at least one of credentialBundlePath, keyPath, and certificateChainPath");
        }
    }

    private static void file(String target, FilePaths.Taken taken, Path at, Path volume, Errors errors) {
        FilePaths.descendingUnreserved(target, at, errors);
        if (!taken.take(target)) {
            errors.invalid(volume, target, CONFLICT);
        }
    }
}
