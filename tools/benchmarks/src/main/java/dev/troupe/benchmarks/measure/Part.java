package dev.troupe.benchmarks.measure;

/** The programs of a node. */
public enum Part {
    JVM,
    DATABASE,
    CONTAINERD,
    /** containerd's shims: one for each running pod. */
    SHIMS
}
