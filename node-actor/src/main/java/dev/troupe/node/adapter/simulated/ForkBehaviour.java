package dev.troupe.node.adapter.simulated;

import dev.troupe.node.plan.config.Labels;
import dev.troupe.node.port.ContainerConfig;
import java.time.Duration;

/** Lets the pods of a real cluster become Ready: their init containers end, and their ports answer. */
final class ForkBehaviour implements Behaviour {
    @Override
    public Fate fate(ContainerConfig container) {
        return container.annotations().containsKey(Labels.INIT)
                ? new Fate.Exits(Duration.ZERO, 0)
                : new Fate.RunsUntilStopped();
    }

    @Override
    public boolean answersOnAllPorts() {
        return true;
    }
}
