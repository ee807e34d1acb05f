package dev.troupe.testkit;

import java.lang.management.ManagementFactory;

/** The heap of the test's JVM. Tests that run at the same time count too. */
public final class OwnHeap {
    private OwnHeap() {}

    /** The bytes that are in use after a full collection. */
    public static long liveBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
