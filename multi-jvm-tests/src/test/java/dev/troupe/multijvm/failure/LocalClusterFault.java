package dev.troupe.multijvm.failure;

import dev.troupe.cli.local.LocalNode;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.SeveralNodes;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Temporary faults of a node. */
enum LocalClusterFault {
    PAUSE,
    PARTITION,
    KILL;

    /** Long enough for others to take over. */
    private static final Duration LONG = Duration.ofSeconds(14);

    /**
     * A random fault, either long enough for others to take over or of random length, which may be either.
     *
     * @param takenOver must hold before the fault ends
     */
    static void random(
            ClusterUnderTest cluster, String node, Random random, boolean isLong, Callable<Boolean> takenOver)
            throws InterruptedException {
        LocalClusterFault fault = values()[random.nextInt(values().length)];
        Duration time = isLong || random.nextBoolean() ? LONG : Duration.ofMillis(1000 + random.nextInt(6000));
        System.out.println("fault: " + fault + " of " + node + " for " + time);
        LocalNode victim = cluster.node(node);
        switch (fault) {
            case PAUSE -> victim.pause();
            case PARTITION -> victim.partition();
            case KILL -> victim.kill();
        }
        pass(time);
        SeveralNodes.awaitTrue("others take over", takenOver);
        switch (fault) {
            case PAUSE -> victim.resume();
            case PARTITION -> victim.heal();
            case KILL -> victim.start();
        }
    }

    static void pause(ClusterUnderTest cluster, String node, Duration time) throws InterruptedException {
        cluster.node(node).pause();
        pass(time);
        cluster.node(node).resume();
    }

    /** Lets the fault last; this waits for nothing. */
    private static void pass(Duration time) throws InterruptedException {
        new CountDownLatch(1).await(time.toMillis(), TimeUnit.MILLISECONDS);
    }
}
