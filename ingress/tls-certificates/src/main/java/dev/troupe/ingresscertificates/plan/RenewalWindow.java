package dev.troupe.ingresscertificates.plan;

import java.time.Duration;
import java.time.Instant;

/**
 * When an ACME server wants a certificate to be renewed (RFC 9773).
 *
 * @param explanation the URL of a page that says why; empty for none
 */
public record RenewalWindow(Instant start, Instant end, String explanation) {
    private static final int STEPS = 1000;

    public RenewalWindow {
        if (!start.isBefore(end)) {
            throw new IllegalArgumentException("the renewal window from " + start + " to " + end + " is empty");
        }
    }

    /** A time within it. Certificates are spread evenly, and each gets the same time on every control node. */
    public Instant timeFor(String certificate) {
        int step = Math.floorMod(certificate.hashCode(), STEPS);
        return start.plus(Duration.between(start, end).dividedBy(STEPS).multipliedBy(step));
    }
}
