package dev.troupe.admission.certificate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.Sizes;
import dev.troupe.pki.ForeignCertificate;
import dev.troupe.pki.PemBlock;
import dev.troupe.pki.StubRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that the status of an issued PodCertificateRequest has a certificate for its key, and that certificate's times. */
final class IssuedCertificateRules {
    private static final int MAX_CHAIN_BYTES = 100 * 1024;
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(5);
    private static final Duration MIN_LIFETIME = Duration.ofHours(1);
    private static final Duration REFRESH_MARGIN = Duration.ofMinutes(10);
    private static final Path CHAIN = Path.STATUS.child("certificateChain");
    private static final String OMITTED = "<value omitted>";

    private final JsonNode request;
    private final Errors errors = new Errors();

    private IssuedCertificateRules(JsonNode request) {
        this.request = request;
    }

    static List<FieldError> check(JsonNode request, Instant now) {
        IssuedCertificateRules rules = new IssuedCertificateRules(request);
        ForeignCertificate leaf = rules.leaf();
        if (leaf != null) {
            rules.checkKey(leaf);
            rules.checkNames(leaf);
            rules.checkTimes(leaf, now);
        }
        return rules.errors.toList();
    }

    /** Returns the first certificate of the chain, or null if the chain has an error. */
    private @Nullable ForeignCertificate leaf() {
        String chain = Json.text(request.path("status"), "certificateChain");
        if (Sizes.utf8(chain) > MAX_CHAIN_BYTES) {
            errors.tooLong(CHAIN, MAX_CHAIN_BYTES);
            return null;
        }
        List<PemBlock> blocks = PemBlock.parse(chain);
        if (blocks.isEmpty()) {
            refuse("issued certificate chain must contain at least one certificate");
        }
        for (int i = 0; i < blocks.size(); i++) {
            if (!blocks.get(i).isCertificate()) {
                refuse("issued certificate chain must consist entirely of CERTIFICATE PEM blocks");
            } else if (blocks.get(i).certificate() == null) {
                refuse((i == 0 ? "leaf" : "intermediate") + " certificate does not parse as valid X.509");
            }
        }
        return errors.size() == 0 ? blocks.getFirst().certificate() : null;
    }

    private void checkKey(ForeignCertificate leaf) {
        if (!leaf.isFor(StubRequest.of(request).key())) {
            refuse("leaf certificate was not issued to the requested public key");
        }
    }

    private void checkNames(ForeignCertificate leaf) {
        for (String host : leaf.dnsNames()) {
            if (host.contains("..")) {
                errors.invalid(CHAIN, host, "leaf certificate's DNSName should not contain '..'");
            } else if (host.startsWith(".") || host.endsWith(".")) {
                errors.invalid(CHAIN, host, "leaf certificate's DNSName should not start or end with '.'");
            }
        }
    }

    private void checkTimes(ForeignCertificate leaf, Instant now) {
        Instant notBefore = time("notBefore", "must be present and consistent with the issued certificate");
        Instant notAfter = time("notAfter", "must be present and consistent with the issued certificate");
        Instant refresh = time("beginRefreshAt", "must be present and in the range [notbefore+10min, notafter-10min]");
        if (notBefore == null || notAfter == null || refresh == null) {
            return;
        }
        Duration lifetime = Duration.between(notBefore, notAfter);
        long maxSeconds = request.path("spec").path("maxExpirationSeconds").asLong();
        if (!notBefore.equals(leaf.notBefore())) {
            refuseTime("notBefore", "must be set to the NotBefore time encoded in the leaf certificate");
        } else if (Duration.between(notBefore, now).abs().compareTo(MAX_CLOCK_SKEW) >= 0) {
            refuseTime("notBefore", "must be set to within 5 minutes of kube-apiserver's current time");
        } else if (!notAfter.equals(leaf.notAfter())) {
            refuseTime("notAfter", "must be set to the NotAfter time encoded in the leaf certificate");
        } else if (lifetime.compareTo(MIN_LIFETIME) < 0) {
            refuse("leaf certificate lifetime must be >= 1 hour");
        } else if (lifetime.toSeconds() > maxSeconds) {
            refuse("leaf certificate lifetime must be <= spec.maxExpirationSeconds (" + maxSeconds + ")");
        } else if (refresh.isBefore(notBefore.plus(REFRESH_MARGIN))) {
            refuseTime("beginRefreshAt", "must be at least 10 minutes after status.notBefore");
        } else if (refresh.isAfter(notAfter.minus(REFRESH_MARGIN))) {
            refuseTime("beginRefreshAt", "must be at least 10 minutes before status.notAfter");
        }
    }

    private @Nullable Instant time(String field, String whyRequired) {
        Instant time = Timestamps.parse(Json.text(request.path("status"), field));
        if (time == null) {
            errors.required(Path.STATUS.child(field), whyRequired);
        }
        return time;
    }

    private void refuse(String why) {
        errors.invalid(CHAIN, OMITTED, why);
    }

    private void refuseTime(String field, String why) {
        errors.invalid(Path.STATUS.child(field), request.path("status").path(field), why);
    }
}
