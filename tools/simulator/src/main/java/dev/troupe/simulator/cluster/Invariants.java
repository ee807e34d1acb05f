package dev.troupe.simulator.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.node.plan.config.Labels;
import dev.troupe.node.port.ContainerSummary;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.ExclusivePods;
import dev.troupe.protocol.pod.NodeLost;
import dev.troupe.protocol.pod.PodPhases;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** What must hold at every moment. It is checked after each row, and when a container starts or is stopped. */
final class Invariants implements EventRecorder {
    /** No user touches the pods of this namespace, and none may preempt them. */
    static final String CALM = "calm";

    /** These only repeat what their Service says. */
    private static final Set<String> DERIVED =
            Set.of(Resources.IP_ADDRESSES, Resources.ENDPOINTS, Resources.ENDPOINT_SLICES);

    /** These give causes only when they delete pods. */
    private static final Set<String> WITHOUT_CAUSES = Set.of(
            "system:serviceaccount:kube-system:volume-operation-controller",
            "system:serviceaccount:kube-system:volume-backup-controller",
            "system:serviceaccount:kube-system:snapshot-schedule-controller",
            "system:serviceaccount:kube-system:volume-snapshot-controller");

    private static final String INDEX = "batch.kubernetes.io/job-completion-index";

    private final World world;
    private final Journal journal;
    private final List<WorkerMachine> workers = new ArrayList<>();

    /** All pods that there have been, by uid, as they were last. */
    private final Map<String, StoredObject> pods = new HashMap<>();

    private final Set<String> doneIndexes = new HashSet<>();
    private final Set<String> deleted = new HashSet<>();
    private final Set<String> bystanders = new HashSet<>();
    private final Map<String, String> lastHolders = new HashMap<>();
    private boolean restored;

    Invariants(World world, Journal journal) {
        this.world = world;
        this.journal = journal;
        journal.read(this::committed);
    }

    void watch(WorkerMachine worker) {
        workers.add(worker);
    }

    /** From now on, the pods of the calm namespace must keep running as long as their machines are well. */
    void noteBystanders() {
        journal.all(Resources.PODS).stream()
                .filter(pod -> pod.key().namespace().equals(CALM))
                .forEach(pod -> bystanders.add(pod.header().uid()));
    }

    /** A restoration forgets pods that still run, and indexes that are done. */
    void restored() {
        restored = true;
        journal.all(Resources.PODS).forEach(pod -> pods.put(pod.header().uid(), pod));
        doneIndexes.clear();
        deleted.clear();
        journal.feed().all().values().stream()
                .filter(object -> object.header().terminating())
                .forEach(object -> deleted.add(object.header().uid()));
    }

    private void committed(JournalEntry row) {
        StoredObject object = row.object();
        if ((!row.exists() || object.header().terminating())
                && deleted.add(object.header().uid())) {
            checkDeletion(row);
        }
        switch (row.key().resource()) {
            case Resources.PODS -> {
                pod(row);
                checkDevices();
            }
            case Resources.SERVICES -> {
                checkOneHolder(
                        "an address",
                        Resources.SERVICES,
                        service -> service.path("spec")
                                .path("clusterIPs")
                                .valueStream()
                                .map(JsonNode::asText));
                checkOneHolder(
                        "a node port", Resources.SERVICES, service -> service.findValuesAsText("nodePort").stream());
            }
            case Resources.PERSISTENT_VOLUME_CLAIMS ->
                checkOneHolder(
                        "a volume",
                        Resources.PERSISTENT_VOLUME_CLAIMS,
                        claim -> claim.findValuesAsText("volumeName").stream());
            case Resources.RESOURCE_CLAIMS -> checkDevices();
            default -> {}
        }
    }

    /** The late write of a former scheduler may allocate a device again, but then that pod is not bound. */
    private void checkDevices() {
        checkOneHolder("a device", Resources.RESOURCE_CLAIMS, claim -> {
            StoredObject pod = pods.get(claim.at("/status/reservedFor/0/uid").asText());
            return pod == null || pod.header().nodeName().isEmpty()
                    ? Stream.empty()
                    : claim.at("/status/allocation/devices/results")
                            .valueStream()
                            .map(result -> Json.text(result, "pool") + '/' + Json.text(result, "device"));
        });
    }

    private void checkDeletion(JournalEntry row) {
        String by = row.event().by().user();
        if (bystanders.contains(row.object().header().uid())
                && isWell(row.object().header().nodeName())
                && !(by.endsWith(":replicaset-controller") && looksLikeAReplacement(row.object()))) {
            world.violated("no bystander is stopped", by + " deletes " + row.key() + " on a machine that is well");
        }
        if (row.event().cause() == null
                && !by.equals(Users.USER.user())
                && (!WITHOUT_CAUSES.contains(by) || row.key().resource().equals(Resources.PODS))
                && !DERIVED.contains(row.key().resource())) {
            world.violated("each deletion has a cause", by + " deletes " + row.key() + " without one");
        }
        if (row.key().resource().equals(Resources.NAMESPACES)) {
            world.reached(RarePath.A_NAMESPACE_ENDS);
        }
    }

    /** A ReplicaSet removes its newest pods, and a clock that was set back makes a replacement look older than a bystander. */
    private boolean looksLikeAReplacement(StoredObject bystander) {
        return world.wasClockSetBack()
                && journal.all(Resources.PODS).stream()
                        .filter(pod -> pod.header()
                                .controllerUid()
                                .equals(bystander.header().controllerUid()))
                        .filter(pod -> !bystanders.contains(pod.header().uid())
                                && !pod.header().terminating())
                        .anyMatch(pod -> !pod.metadata()
                                .creationTimestamp()
                                .isAfter(bystander.metadata().creationTimestamp()));
    }

    private boolean isWell(String node) {
        return workers.stream().anyMatch(worker -> worker.name().equals(node) && !worker.wasTroubled());
    }

    private void checkOneHolder(String what, String resource, Function<JsonNode, Stream<String>> held) {
        Map<String, ResourceKey> holders = new HashMap<>();
        for (StoredObject object : journal.all(resource)) {
            held.apply(object.view()).forEach(value -> {
                ResourceKey other = holders.put(value, object.key());
                if (other != null) {
                    world.violated(what + " has one holder", other + " and " + object.key() + " have " + value);
                }
                String last = lastHolders.put(value, object.header().uid());
                if (resource.equals(Resources.RESOURCE_CLAIMS)
                        && last != null
                        && !last.equals(object.header().uid())) {
                    world.reached(RarePath.A_DEVICE_CHANGES_ITS_HOLDER);
                }
            });
        }
    }

    private void pod(JournalEntry row) {
        StoredObject pod = row.object();
        StoredObject before = pods.put(pod.header().uid(), pod);
        if (before == null) {
            checkQuota(pod.key().namespace());
        }
        if (pod.asPod().status().condition(NodeLost.CONDITION).isTrue()) {
            world.reached(RarePath.A_POD_OF_A_LOST_NODE_IS_REPLACED_EARLY);
            checkEarlyReplacement(pod);
        }
        if (hasSucceeded(pod) && !pod.header().terminating() && before != null && !hasSucceeded(before)) {
            doneIndexes.add(index(pod));
        } else if (before == null
                && pod.metadata().annotations().containsKey(INDEX)
                && doneIndexes.contains(index(pod))) {
            world.violated("no index of a Job is done twice", pod.key() + " repeats one that has succeeded");
        }
        if (pod.header().terminating() && before != null && !before.header().terminating()) {
            checkBudget(row);
        }
    }

    /** Each Deployment has the name of its pods' label, and keeps its strategy. */
    private void checkEarlyReplacement(StoredObject pod) {
        String app = pod.header().labels().getOrDefault("app", "none");
        boolean recreates = journal.feed()
                .find(new ResourceKey(Resources.DEPLOYMENTS, pod.key().namespace(), app))
                .filter(deployment ->
                        deployment.view().at("/spec/strategy/type").asText().equals("Recreate"))
                .isPresent();
        if (recreates) {
            world.violated("no pod with Recreate is replaced early", pod.key() + " may still run");
        }
    }

    private static boolean hasSucceeded(StoredObject pod) {
        return pod.asPod().status().phase().equals("Succeeded");
    }

    private static String index(StoredObject pod) {
        return pod.header().controllerUid() + '/' + pod.metadata().annotation(INDEX);
    }

    private Stream<StoredObject> activePods(String namespace) {
        return journal.feed().list(FeedFilter.of(Resources.PODS).inNamespace(namespace)).objects().stream()
                .filter(pod -> !PodPhases.finished(pod) && !pod.header().terminating());
    }

    private void checkQuota(String namespace) {
        journal.feed()
                .find(new ResourceKey(Resources.RESOURCE_QUOTAS, namespace, "pods"))
                .ifPresent(quota -> {
                    long hard = quota.view().at("/spec/hard/pods").asLong();
                    if (activePods(namespace).count() > hard) {
                        world.violated("no quota is exceeded", namespace + " has more than " + hard + " pods");
                    }
                });
    }

    /** A budget only counts evictions, and its status follows the failure of a machine later. */
    private void checkBudget(JournalEntry row) {
        StoredObject pod = row.object();
        if (restored
                || workers.stream().anyMatch(WorkerMachine::wasTroubled)
                || !row.event().by().user().equals(Users.USER.user())) {
            return;
        }
        String app = pod.header().labels().getOrDefault("app", "none");
        journal.feed()
                .find(new ResourceKey(
                        Resources.POD_DISRUPTION_BUDGETS, pod.key().namespace(), app))
                .ifPresent(budget -> {
                    long ready = activePods(pod.key().namespace())
                            .filter(other -> app.equals(other.header().labels().get("app"))
                                    && other.asPod().status().isReady())
                            .count();
                    if (pod.asPod().status().isReady()
                            && ready < budget.view().at("/spec/minAvailable").asLong()) {
                        world.violated(
                                "no budget is broken", "the eviction of " + pod.key() + " leaves " + ready + " ready");
                    }
                });
    }

    /** A container has started. */
    void started(WorkerMachine on, Map<String, String> labels) {
        StoredObject pod = Objects.requireNonNull(pods.get(labels.get(Labels.POD_UID)));
        world.trace(() -> on.name() + " starts " + pod.key());
        if (restored || !ExclusivePods.is(pod)) {
            return;
        }
        for (WorkerMachine worker : workers) {
            for (ContainerSummary container : worker.running()) {
                StoredObject other =
                        Objects.requireNonNull(pods.get(container.labels().get(Labels.POD_UID)));
                if (other.key().equals(pod.key())
                        && !other.header().uid().equals(pod.header().uid())) {
                    world.violated(
                            "no exclusive pod runs twice",
                            pod.key() + " runs on " + worker.name() + " and " + on.name());
                }
            }
        }
    }

    /** An agent stops a container. */
    void stopping(WorkerMachine on, Map<String, String> labels) {
        StoredObject pod = Objects.requireNonNull(pods.get(labels.get(Labels.POD_UID)));
        world.trace(() -> on.name() + " stops " + pod.key());
        boolean wanted = journal.feed()
                .find(pod.key())
                .filter(now -> now.header().uid().equals(pod.header().uid()))
                .filter(now -> !now.header().terminating() && !PodPhases.finished(now))
                .isPresent();
        if (wanted && (!restored || bystanders.contains(pod.header().uid()) && isWell(on.name()))) {
            world.violated("an agent stops no pod that is wanted", on.name() + " stops " + pod.key());
        }
    }

    @Override
    public void record(
            StoredObject regarding, String fieldPath, String type, String reason, String message, String component) {
        switch (reason) {
            case "Preempted" -> world.reached(RarePath.A_POD_IS_PREEMPTED);
            case "TaintManagerEviction" -> world.reached(RarePath.A_TAINT_EVICTS_A_POD);
            case "FailoverSuspended" -> world.reached(RarePath.THE_BRAKE_HOLDS);
            case "Completed" -> world.reached(RarePath.A_JOB_COMPLETES);
            case "StoppedWithoutLease" -> {
                if (!component.equals("kubelet")) {
                    world.reached(RarePath.A_STOPPED_EXCLUSIVE_POD_IS_REPLACED);
                }
            }
            default -> {
                if (message.contains("exceeded quota")) {
                    world.reached(RarePath.A_QUOTA_REFUSES_A_POD);
                }
            }
        }
    }
}
