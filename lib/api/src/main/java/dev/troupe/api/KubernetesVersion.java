package dev.troupe.api;

/** The version of Kubernetes whose API and behaviour Troupe implements. */
public final class KubernetesVersion {
    public static final String MAJOR = "1";

    public static final String MINOR = "37";

    /** The minor version before this one, whose CEL libraries Troupe offers, as kube-apiserver does by default. */
    public static final String MIN_COMPATIBILITY_MINOR = "36";

    /** {@code 1.37}, as in user agents. */
    public static final String SHORT = MAJOR + "." + MINOR;

    /** {@code v1.37.0}. Troupe's own version adds its name to this. */
    public static final String RELEASE = "v" + SHORT + ".0";

    private KubernetesVersion() {}
}
