package dev.troupe.apicommands.command;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.Resources;
import dev.troupe.apicommands.access.ListedObjects;
import dev.troupe.apicommands.advice.Advice;
import dev.troupe.apicommands.advice.Adviser;
import dev.troupe.apicommands.advice.PatchTrials;
import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.apicommands.simulation.PlanClient;
import dev.troupe.pki.client.Credentials;
import dev.troupe.pki.client.RestClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.time.SlowProgress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe advise}. */
@Command(
        name = "advise",
        description =
                "Compares the requests and limits of workloads with their usage in the last week and with their last deaths, and prints a patch for"
                        + " kubectl patch --patch-file. Changes nothing.")
public final class AdviseCommand implements Callable<Integer> {
    private static final List<String> WORKLOADS =
            List.of(Resources.DEPLOYMENTS, Resources.STATEFUL_SETS, Resources.DAEMON_SETS, Resources.CRON_JOBS);

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(
            paramLabel = "KIND/NAME",
            arity = "0..1",
            description = "A Deployment, StatefulSet, DaemonSet or CronJob (default: all in the namespace).")
    private String object = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "The namespace (default: that of the context).")
    private @Nullable String namespace;

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> resources = object.isEmpty() ? WORKLOADS : List.of(resource());
        String name = object.substring(object.indexOf('/') + 1);
        String where = cluster.namespace(namespace);
        Credentials credentials = cluster.credentials();
        try (RestClient api = credentials.client().build();
                HistoryClient history = new HistoryClient(credentials)) {
            List<StoredObject> workloads = resources.stream()
                    .flatMap(resource -> new ListedObjects(api).list(resource, where).stream())
                    .filter(workload ->
                            object.isEmpty() || workload.key().name().equals(name))
                    .toList();
            if (workloads.isEmpty()) {
                throw new IOException("namespace " + where + " has no "
                        + (object.isEmpty() ? "Deployment, StatefulSet, DaemonSet or CronJob" : object));
            }
            Adviser adviser = new Adviser(api, history, where, System.err::println);
            SlowProgress progress = new SlowProgress(System.err::println, System::nanoTime);
            List<Advice> all = new ArrayList<>();
            while (all.size() < workloads.size()) {
                progress.step(() -> "Reading the usage of workload " + (all.size() + 1) + " of " + workloads.size());
                int end = Math.min(workloads.size(), all.size() + Adviser.WORKLOADS_AT_A_TIME);
                all.addAll(adviser.advise(workloads.subList(all.size(), end)));
            }
            PatchTrials.run(all, request -> {
                progress.step(() -> "Trying the patches in a copy of the cluster");
                return PlanClient.plan(credentials, request);
            });
            for (int i = 0; i < all.size(); i++) {
                if (i > 0) {
                    System.out.println("---");
                }
                all.get(i).lines().forEach(System.out::println);
            }
        }
        return 0;
    }

    private String resource() {
        String[] parts = object.split("/", -1);
        String wanted = parts[0].toLowerCase(Locale.ROOT);
        return WORKLOADS.stream()
                .map(Kinds.builtIn()::get)
                .filter(kind -> parts.length == 2
                        && (kind.shortNames().contains(wanted)
                                || List.of(
                                                kind.plural(),
                                                kind.singular(),
                                                kind.resource(),
                                                kind.singular() + '.' + kind.group())
                                        .contains(wanted)))
                .map(KindDefinition::resource)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "specify a Deployment, StatefulSet, DaemonSet or CronJob as KIND/NAME, not as \"" + object
                                + '"'));
    }
}
