package dev.troupe.protocol.node;

/**
 * What an administrator asks of a node: to install a package, or to go back to the program before it.
 *
 * @param sha256 the digest of the package, in hexadecimal
 * @param rollback whether the node leaves this package
 * @param containerd whether it also updates containerd from its system's package sources
 * @param timeoutSeconds how long the node may take to become ready, and how long it waits for the signal to proceed
 */
public record UpgradeRequest(String sha256, boolean rollback, boolean containerd, long timeoutSeconds) {
    private static final long DAY_SECONDS = 86_400;

    public UpgradeRequest {
        if (!sha256.matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException("this is no SHA-256 digest: " + sha256);
        }
        if (timeoutSeconds < 1 || timeoutSeconds > DAY_SECONDS) {
            throw new IllegalArgumentException("the timeout must be between 1 s and 24 h: " + timeoutSeconds + " s");
        }
    }

    /** Whether both have the same result. */
    public boolean isSameWork(UpgradeRequest other) {
        return sha256.equals(other.sha256) && rollback == other.rollback && containerd == other.containerd;
    }
}
