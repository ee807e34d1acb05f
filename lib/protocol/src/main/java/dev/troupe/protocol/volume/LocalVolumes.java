package dev.troupe.protocol.volume;

/** The built-in provisioner: each volume is a folder on one node. */
public final class LocalVolumes {
    /** The provisioner of a StorageClass, and the CSI driver of its volumes. */
    public static final String DRIVER = "local.troupe.dev";

    /** The default class of every cluster. */
    public static final String CLASS = "standard";

    /** An attribute of a volume: the reclaim policy with which it was created. */
    public static final String FIRST_POLICY = "local.troupe.dev/reclaim-policy";

    private LocalVolumes() {}
}
