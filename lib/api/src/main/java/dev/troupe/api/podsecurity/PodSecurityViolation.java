package dev.troupe.api.podsecurity;

/**
 * What a pod does that its level forbids.
 *
 * @param reason the same for all pods with this violation
 * @param detail the fields and containers
 */
public record PodSecurityViolation(String reason, String detail) {
    @Override
    public String toString() {
        return reason + " (" + detail + ")";
    }
}
