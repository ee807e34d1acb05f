package dev.troupe.nodeprocess;

import com.typesafe.config.Config;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.nodeprocess.settings.NodeFile;
import dev.troupe.protocol.node.SimulatedWorkers;
import dev.troupe.protocol.node.WorkerAction;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The machines of {@code troupe.simulated-workers}. They end with this JVM. */
final class SimulatedMachines implements SimulatedWorkers {
    private static final Logger LOG = LoggerFactory.getLogger(SimulatedMachines.class);

    private final Map<String, SimulatedMachine> machines = new LinkedHashMap<>();

    /** @param config the control node's whole configuration */
    SimulatedMachines(Config config) {
        ScheduledExecutorService watchdogs = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("troupe-watchdogs").factory());
        for (String file : config.getStringList("troupe.simulated-workers")) {
            SimulatedMachine machine = new SimulatedMachine(NodeFile.settings(Path.of(file)), watchdogs);
            machines.put(machine.name(), machine);
        }
    }

    /** Starts all at the same time. Call this when the API serves. */
    void start() throws InterruptedException, TimeoutException {
        List<CompletableFuture<Void>> starts = machines.keySet().stream()
                .map(node -> CompletableFuture.runAsync(
                        () -> perform(node, WorkerAction.START),
                        Thread.ofPlatform().daemon().name(node)::start))
                .toList();
        for (CompletableFuture<Void> start : starts) {
            StartStep.await(start);
        }
    }

    @Override
    public void perform(String node, WorkerAction action) {
        SimulatedMachine machine = machines.get(node);
        if (machine == null) {
            throw ApiException.notFound(ResourceKey.clusterScoped("simulated-workers", node));
        }
        try {
            machine.perform(action);
        } catch (ApiException refusal) {
            throw refusal;
        } catch (Exception e) {
            LOG.warn("cannot {} {}", action.text(), node, e);
            throw ApiException.internal("cannot " + action.text() + ' ' + node + ": " + Failures.text(e));
        }
    }
}
