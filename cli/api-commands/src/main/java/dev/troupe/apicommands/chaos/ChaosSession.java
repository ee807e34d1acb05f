package dev.troupe.apicommands.chaos;

import dev.troupe.api.Failures;
import dev.troupe.apicommands.chaos.check.UserCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of a scenario: compares it with its cluster, and then runs it. */
public final class ChaosSession implements AutoCloseable {
    private final ChaosTarget target;
    private final ChaosScenario scenario;
    private final RunProgress progress;
    private final UserCommands commands;
    private final RunChecks checks;
    private final FaultAims aims;
    private final int seed;
    private final Instant start = Instant.now();
    private ChaosTarget.@Nullable Hosts hosts;

    /**
     * Does nothing to the cluster yet.
     *
     * @param directory in which the scenario's commands run
     * @param kubeconfig the content of the one that they get
     * @param say receives progress messages, a line each
     */
    public ChaosSession(
            ChaosTarget target, ChaosScenario scenario, Path directory, String kubeconfig, Consumer<String> say) {
        this.target = target;
        this.scenario = scenario;
        this.progress = new RunProgress(say, scenario.recovery());
        this.commands = new UserCommands(directory, kubeconfig, start);
        this.checks = new RunChecks(target, commands, progress);
        this.seed = scenario.random()
                .map(RandomFaults::seed)
                .orElse(OptionalInt.empty())
                .orElseGet(() -> ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
        this.aims = new FaultAims(target, commands, new Random(seed));
    }

    /** A run that is ready to begin. */
    @FunctionalInterface
    public interface Prepared {
        /** Runs the scenario, and repairs everything. */
        RunReport run() throws InterruptedException;
    }

    /**
     * Compares the scenario with the cluster, and makes each check once. It breaks nothing.
     *
     * @param isForced whether the majority of the control nodes, or the database, may be broken
     * @throws ScenarioRefused with all reasons
     */
    public Prepared prepare(boolean isForced) throws IOException, InterruptedException {
        refuseImpossibleFaults();
        // From here on, other commands know of this run.
        ChaosTarget.Hosts opened = target.open(progress.run());
        hosts = opened;
        ClusterFacts facts = target.facts(scenario);
        DamageLimits limits = new DamageLimits(scenario.nodes(), scenario.pods(), facts.controlNodes(), isForced);
        List<String> problems = new ArrayList<>(ScenarioCheck.problems(scenario, facts, isForced));
        for (ScheduledFault fault : scenario.possibleFaults()) {
            if (problems.stream().noneMatch(problem -> problem.startsWith(fault.place() + ':'))) {
                problems.addAll(rehearse(fault, facts, limits));
            }
        }
        problems.addAll(checks.rehearse(scenario.checks()));
        if (!problems.isEmpty()) {
            opened.finish();
            throw new ScenarioRefused(problems);
        }
        return () -> new ChaosExperiment(target, scenario, progress, checks, start)
                .run(opened, limits, aims, seed, !facts.hasContainers());
    }

    private void refuseImpossibleFaults() {
        List<String> problems = new ArrayList<>();
        for (ScheduledFault fault : scenario.possibleFaults()) {
            target.impossibility(fault).ifPresent(cause -> problems.add(fault.place() + ": " + cause));
        }
        if (!problems.isEmpty()) {
            throw new ScenarioRefused(problems);
        }
    }

    /** Why the fault could not begin now. */
    private List<String> rehearse(ScheduledFault fault, ClusterFacts facts, DamageLimits limits)
            throws InterruptedException {
        try {
            ScheduledFault aimed = aims.aim(
                    fault, each -> limits.exceeded(List.of(each), Set.of()).isEmpty());
            List<String> problems = ScenarioCheck.alone(aimed, facts, limits);
            return problems.isEmpty() ? target.problems(aimed, aims.rehearse(aimed)) : problems;
        } catch (IllegalStateException nothingToHit) {
            return List.of(fault.place() + ": " + Failures.text(nothingToHit));
        }
    }

    /** Ends the run early, or lets it begin no fault. */
    public void stop() {
        if (!progress.isStopped()) {
            progress.say("stopping: everything is repaired first");
        }
        progress.stop();
    }

    /** Of the faults that are over. */
    public List<FaultResult> results() {
        return progress.results();
    }

    /** Says its failures, which must not replace a verdict. */
    @Override
    public void close() {
        checks.close();
        try (commands) {
            if (hosts != null) {
                hosts.close();
            }
        } catch (IOException | RuntimeException e) {
            progress.say("cannot clean up: " + Failures.text(e));
        }
    }
}
