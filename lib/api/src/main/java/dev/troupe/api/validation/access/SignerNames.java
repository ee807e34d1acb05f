package dev.troupe.api.validation.access;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.Sizes;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The rules for what trust bundles, requests for pod certificates and the volumes of pods say about a signer. */
public final class SignerNames {
    private static final int MAX_NAME_LENGTH = 571;
    private static final int MAX_ANNOTATIONS_BYTES = 256 * 1024;

    private SignerNames() {}

    /** Checks a name of the form {@code example.com/signer}. */
    public static void check(String signer, Path path, Errors errors) {
        if (signer.isEmpty()) {
            errors.required(path);
            return;
        }
        String[] parts = signer.split("/", -1);
        if (parts.length != 2) {
            errors.invalid(
                    path, signer, "must be a fully qualified domain and path of the form 'example.com/signer-name'");
            return;
        }
        if (parts[0].length() > Names.SUBDOMAIN_MAX) {
            errors.tooLong(path, Names.SUBDOMAIN_MAX);
        }
        labels(parts[0], NameRule.DNS_LABEL, path, errors);
        if (!parts[0].contains(".")) {
            errors.invalid(path, parts[0], "should be a domain with at least two segments separated by dots");
        }
        labels(parts[1], NameRule.DNS_SUBDOMAIN, path, errors);
        if (signer.length() > MAX_NAME_LENGTH) {
            errors.tooLong(path, MAX_NAME_LENGTH);
        }
    }

    /** Reports the first label that breaks the rule. */
    private static void labels(String part, NameRule rule, Path path, Errors errors) {
        for (String label : part.split("\\.", -1)) {
            List<String> messages = rule.check(label);
            for (String message : messages) {
                errors.invalid(path, part, "validating label " + Errors.quote(label) + ": " + message);
            }
            if (!messages.isEmpty()) {
                return;
            }
        }
    }

    /** Returns the highest {@code maxExpirationSeconds} that may be asked of a signer. */
    public static long maxExpirationSeconds(String signer) {
        String domain = signer.split("/", -1)[0];
        boolean ofKubernetes = domain.equals("kubernetes.io") || domain.endsWith(".kubernetes.io");
        return Duration.ofDays(ofKubernetes ? 1 : 91).toSeconds();
    }

    /** Checks the annotations that the author of a pod sends to a signer. */
    public static void userAnnotations(JsonNode annotations, Path path, Errors errors) {
        long bytes = 0;
        for (Map.Entry<String, JsonNode> annotation : annotations.properties()) {
            String key = annotation.getKey().toLowerCase(Locale.ROOT);
            List<String> messages = Names.qualified(key);
            if (key.isEmpty()) {
                errors.required(path);
            } else if (!messages.isEmpty()) {
                errors.invalid(path, key, messages);
            } else if (!key.contains("/")) {
                errors.invalid(path, key, "must be a domain-prefixed key (such as \"acme.io/foo\")");
            }
            bytes += Sizes.utf8(key) + Sizes.utf8(Fields.text(annotation.getValue()));
        }
        if (bytes > MAX_ANNOTATIONS_BYTES) {
            errors.tooLong(path, MAX_ANNOTATIONS_BYTES);
        }
    }
}
