package dev.troupe.protocol.node;

/** The features that not every version of Troupe supports, each with the first {@link ClusterVersion} that does. */
public enum ClusterFeature {
    /** All that the last release can do. It is the oldest that may run beside this one, see {@link OldestRelease}. */
    BASE(7),

    /** All that is newer than {@link #BASE}. Code that only the last release needs names this, so that it goes with it. */
    AFTER_0_5(8);

    private final int since;

    ClusterFeature(int since) {
        this.since = since;
    }

    int since() {
        return since;
    }
}
