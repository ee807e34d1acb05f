package dev.troupe.customresource.definition;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.server.WebhookRules;
import dev.troupe.customresource.Problems;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;

/** Rules for {@code spec.conversion}. Places are those of Kubernetes' internal type, which is flatter. */
final class ConversionRules {
    private static final List<String> STRATEGIES = List.of("None", "Webhook");

    private final Problems problems;

    ConversionRules(Problems problems) {
        this.problems = problems;
    }

    /** @param trusted whether a certificate that cannot be read is an error */
    void check(JsonNode conversion, boolean trusted, Path place) {
        if (!conversion.isObject()) {
            return;
        }
        String strategy = Json.text(conversion, "strategy");
        if (strategy.isEmpty()) {
            problems.required(place.child("strategy"), "");
        } else if (!STRATEGIES.contains(strategy)) {
            problems.notSupported(place.child("strategy"), strategy, STRATEGIES);
        }
        JsonNode client = conversion.path("webhook").path("clientConfig");
        JsonNode versions = conversion.path("webhook").path("conversionReviewVersions");
        Path clientPlace = place.child("webhookClientConfig");
        Path versionsPlace = place.child("conversionReviewVersions");
        if (strategy.equals("Webhook")) {
            if (client.isObject()) {
                client(client, trusted, clientPlace);
            } else {
                problems.required(clientPlace, "required when strategy is set to Webhook");
            }
            problems.addAll(WebhookRules.reviewVersions(versions, versionsPlace.field()));
        } else {
            String detail = "should not be set when strategy is not set to Webhook";
            if (client.isObject()) {
                problems.forbidden(clientPlace, detail);
            }
            if (!versions.isEmpty()) {
                problems.forbidden(versionsPlace, detail);
            }
        }
    }

    private void client(JsonNode client, boolean trusted, Path place) {
        problems.addAll(WebhookRules.address(client, place.field()));
        String bundle = Json.text(client, "caBundle");
        if (trusted && !bundle.isEmpty() && !isReadable(bundle)) {
            problems.invalid(
                    place.child("caBundle"),
                    bundle,
                    "unable to load root certificates: unable to parse bytes as PEM block");
        }
    }

    /** Whether there is a certificate in the bundle. */
    static boolean isReadable(String bundle) {
        try {
            byte[] pem = Base64.getDecoder().decode(bundle);
            return !CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem))
                    .isEmpty();
        } catch (CertificateException | IllegalArgumentException e) {
            return false;
        }
    }
}
