package dev.troupe.simulator.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.node.plan.config.Labels;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodPhases;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a cluster must reach after its faults: all that is declared runs, and nothing else is left. */
record SettledState(Journal journal, List<WorkerMachine> workers) {

    /** Empty if the cluster has reached it. */
    Optional<String> firstDifference() {
        return Stream.<Supplier<Stream<String>>>of(
                        this::workloads, this::jobs, this::leftovers, this::nodePorts, this::endpoints, this::machines)
                .flatMap(Supplier::get)
                .findFirst();
    }

    private Stream<StoredObject> pods(StoredObject workload) {
        return journal
                .feed()
                .list(FeedFilter.of(Resources.PODS).inNamespace(workload.key().namespace()))
                .objects()
                .stream()
                .filter(pod -> workload.key()
                        .name()
                        .split("-", -1)[0]
                        .equals(pod.header().labels().get("app")))
                .filter(pod -> !PodPhases.finished(pod));
    }

    private Stream<String> workloads() {
        return Stream.of(Resources.DEPLOYMENTS, Resources.STATEFUL_SETS, Resources.DAEMON_SETS)
                .flatMap(resource -> journal.all(resource).stream())
                .flatMap(workload -> {
                    JsonNode object = workload.view();
                    long wanted = object.at("/spec/replicas").asLong(workers.size());
                    String version = object.at("/spec/template/metadata/annotations/version")
                            .asText();
                    long ready = pods(workload)
                            .filter(pod -> pod.asPod().status().isReady()
                                    && pod.metadata().annotation("version").equals(version))
                            .count();
                    long reported = object.at("/status/readyReplicas")
                            .asLong(object.at("/status/numberReady").asLong());
                    long all = pods(workload).count();
                    boolean reached = all == ready && reported == ready && ready == wanted;
                    return reached || isAtItsLimit(workload, wanted, ready, all)
                            ? Stream.empty()
                            : Stream.of(workload.key() + " wants " + wanted + " pods, has " + all + ", of which "
                                    + ready + " are ready and new, and reports " + reported);
                });
    }

    /** The annotation says how many of its pods a quota or the devices permit. */
    private static boolean isAtItsLimit(StoredObject workload, long wanted, long ready, long all) {
        String maxReady = workload.metadata().annotation("most");
        return !maxReady.isEmpty()
                && Long.parseLong(maxReady) == ready
                && ready <= all
                && all <= wanted
                && ready < wanted;
    }

    private Stream<String> jobs() {
        return journal.all(Resources.JOBS).stream()
                .filter(job -> !Conditions.isTrue(job.view(), "Complete")
                        || job.view().at("/status/succeeded").asInt()
                                != job.view().at("/spec/completions").asInt())
                .map(job -> job.key() + " has the status " + job.view().path("status"));
    }

    private Stream<String> leftovers() {
        Collection<StoredObject> all = journal.feed().all().values();
        Set<String> uids = all.stream().map(object -> object.header().uid()).collect(Collectors.toSet());
        return all.stream().flatMap(object -> {
            if (object.header().terminating()) {
                return Stream.of(object.key() + " is still being deleted");
            }
            if (object.header().owners().stream().anyMatch(owner -> !uids.contains(owner.uid()))) {
                return Stream.of(object.key() + " has outlived its owner");
            }
            boolean leaked = object.key().resource().equals(Resources.IP_ADDRESSES)
                    && journal.all(Resources.SERVICES).stream()
                            .noneMatch(service -> service.view()
                                    .at("/spec/clusterIP")
                                    .asText()
                                    .equals(object.key().name()));
            return leaked ? Stream.of(object.key() + " belongs to no Service") : Stream.empty();
        });
    }

    private Stream<String> nodePorts() {
        List<String> used = journal.all(Resources.SERVICES).stream()
                .flatMap(service -> service.view().findValuesAsText("nodePort").stream())
                .sorted()
                .toList();
        List<String> allocated =
                journal.feed().find(new ResourceKey(Resources.CONFIG_MAPS, "kube-system", "troupe-node-ports")).stream()
                        .flatMap(map -> map.view().path("data").propertyStream())
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
        return allocated.equals(used)
                ? Stream.empty()
                : Stream.of("the node ports " + allocated + " are allocated, and " + used + " are used");
    }

    private Stream<String> endpoints() {
        return journal.all(Resources.SERVICES).stream()
                .filter(service -> service.view().at("/spec/selector").isObject())
                .flatMap(service -> {
                    List<String> wanted = pods(service)
                            .map(pod -> pod.asPod().status().podIP())
                            .sorted()
                            .toList();
                    List<String> listed = journal.all(Resources.ENDPOINT_SLICES).stream()
                            .filter(slice -> slice.header()
                                    .controllerUid()
                                    .equals(service.header().uid()))
                            .flatMap(slice -> slice.view().path("endpoints").valueStream())
                            .map(endpoint -> endpoint.at("/addresses/0").asText())
                            .sorted()
                            .toList();
                    return listed.equals(wanted)
                            ? Stream.empty()
                            : Stream.of(service.key() + " has the endpoints " + listed + ", not " + wanted);
                });
    }

    private Stream<String> machines() {
        return workers.stream().flatMap(worker -> {
            List<StoredObject> bound = journal.feed()
                    .list(FeedFilter.of(Resources.PODS).onNode(worker.name()))
                    .objects();
            List<String> wanted = bound.stream()
                    .filter(pod -> !PodPhases.finished(pod))
                    .map(pod -> pod.header().uid())
                    .sorted()
                    .toList();
            List<String> running = worker.running().stream()
                    .map(container -> container.labels().getOrDefault(Labels.POD_UID, ""))
                    .sorted()
                    .toList();
            if (!running.equals(wanted)
                    || !List.copyOf(worker.volumes().mountedPods()).equals(wanted)) {
                return Stream.of(worker.name() + " runs " + running + " and has the volumes of "
                        + worker.volumes().mountedPods() + ", not " + wanted);
            }
            return worker.sandboxes().stream()
                    .filter(sandbox -> bound.stream()
                            .noneMatch(pod ->
                                    pod.header().uid().equals(sandbox.identity().uid())))
                    .map(sandbox -> worker.name() + " has kept the sandbox " + sandbox.identity());
        });
    }
}
