package dev.troupe.node;

import dev.troupe.node.adapter.simulated.Behaviour;
import dev.troupe.node.plan.config.Labels;
import dev.troupe.node.port.ContainerConfig;
import java.time.Duration;

/** A runtime in which each image takes a tenth of the disk. */
final class SmallImageDisk implements Behaviour {
    /** What the pod "filler" has written. It is more than 1% of any real disk. */
    static final long FILLER_BYTES = 1L << 50;

    @Override
    public boolean isPresent(String image) {
        return false;
    }

    @Override
    public long imageBytes(String image) {
        return 100;
    }

    @Override
    public long diskBytes() {
        return 1000;
    }

    @Override
    public Fate fate(ContainerConfig container) {
        boolean isJob = "job".equals(container.labels().get(Labels.POD_NAME));
        return isJob ? new Fate.Exits(Duration.ofSeconds(1), 0) : new Fate.RunsUntilStopped();
    }

    @Override
    public Usage usage(ContainerConfig container) {
        boolean isFiller = "filler".equals(container.labels().get(Labels.POD_NAME));
        return new Usage(1, 1 << 20, isFiller ? FILLER_BYTES : 0);
    }
}
