package dev.troupe.workload.guard;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.apply.FormerManagers;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.workload.guard.plan.ConfigContent;
import dev.troupe.workload.guard.plan.GuardHistory;
import dev.troupe.workload.guard.plan.GuardNotes.Guarding;
import dev.troupe.workload.guard.plan.GuardNotes.Hold;
import dev.troupe.workload.guard.plan.GuardNotes.Setup;
import dev.troupe.workload.guard.plan.GuardNotes.UndoDecision;
import dev.troupe.workload.guard.plan.GuardNotes.Undoing;
import dev.troupe.workload.guard.plan.GuardNotes.Watched;
import dev.troupe.workload.guard.plan.GuardReversal;
import dev.troupe.workload.guard.plan.GuardReversal.Write;
import dev.troupe.workload.guard.plan.GuardSetting;
import dev.troupe.workload.guard.plan.GuardSteps;
import dev.troupe.workload.guard.plan.GuardedWorkload;
import dev.troupe.workload.guard.plan.ImagePins;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt to carry out an undo, in the name of the annotation's author. It fails if it should be repeated. */
final class GuardUndo {
    private static final Logger LOG = LoggerFactory.getLogger(GuardUndo.class);
    private static final Set<Integer> FINAL = Set.of(400, 403, 422);
    private static final int ATTEMPTS = 5;

    private final Controller.Context context;
    private final GuardPorts ports;
    private final GuardedWorkload workload;
    private final Undoing guard;
    private final Watched watched;
    private final UndoDecision decision;
    private final @Nullable UserInfo author;
    private final GuardPause pause;

    /** What has been written. The writes follow each other. */
    private final List<StoredObject> results = new ArrayList<>();

    /** The changes whose tools are to be paused, and what the verdict says about that. */
    private final List<JournalEntry> synced = new ArrayList<>();

    private final Set<String> remarks = new TreeSet<>();

    /** See {@link UndoDecision#exempt}. */
    private final List<String> exempt = new ArrayList<>();

    GuardUndo(
            Controller.Context context,
            GuardPorts ports,
            GuardedWorkload workload,
            Undoing guard,
            @Nullable UserInfo author,
            GuardPause pause) {
        this.context = context;
        this.ports = ports;
        this.workload = workload;
        this.guard = guard;
        this.watched = guard.watched();
        this.decision = guard.decision();
        this.author = author;
        this.pause = pause;
    }

    /** @param last whether to give up after any failure */
    CompletionStage<Guarding> run(boolean last) {
        Hold hold = RolloutHolds.begin(context.feed(), workload);
        return ports.lookUp(rows -> plan(new GuardHistory(rows)))
                .thenCompose(plan -> plan.overtaken()
                        ? CompletableFuture.completedFuture(GuardSteps.overtaken(guard))
                        : each(
                                        plan.writes(),
                                        write -> context.objects()
                                                .write(request(write).asDryRun()))
                                .thenCompose(_ -> each(synced, this::pause))
                                .thenCompose(_ -> each(plan.writes(), this::write))
                                .thenCompose(_ -> each(podsToReplace(), this::delete))
                                .thenApply(_ -> GuardSteps.undone(remarked(), result(), hold, now())))
                .exceptionallyCompose(failure -> {
                    Throwable cause = Failures.cause(failure);
                    boolean lasting = last
                            || cause instanceof GuardReversal.Impossible
                            || (cause instanceof ApiException refusal && FINAL.contains(refusal.code()));
                    return lasting
                            ? CompletableFuture.completedFuture(
                                    GuardSteps.refused(remarked(), Failures.text(cause), hold, now()))
                            : CompletableFuture.failedFuture(cause);
                });
    }

    private GuardReversal.Writes plan(GuardHistory history) {
        GuardReversal reversal =
                new GuardReversal(history, workload.key(), guard.good(), watched.change(), decision.revision());
        GuardReversal.Writes plan = ImagePins.apply(
                reversal.plan(replaced -> isWithheld(replaced, history)), history, workload.key(), guard);
        if (!plan.overtaken()) {
            exempt.addAll(reversal.exemptChanges(Instant.ofEpochMilli(watched.since())));
        }
        for (Write write : plan.writes()) {
            require("get", write.key());
            require(write.creates() ? "create" : "patch", write.key());
            if (pause.isWanted()) {
                reversal.undoneBy(write).ifPresent(synced::add);
            }
        }
        return plan;
    }

    /** An undo that may not last is better than none, so a final refusal does not stop it. */
    private CompletionStage<?> pause(JournalEntry change) {
        return pause.pause(change, options())
                .exceptionallyCompose(failure -> {
                    LOG.warn("cannot pause the sync of {}: {}", change.key(), Failures.text(failure));
                    return Failures.cause(failure) instanceof ApiException refusal && FINAL.contains(refusal.code())
                            ? CompletableFuture.completedFuture(". The sync is not paused: the cluster refused it")
                            : CompletableFuture.failedFuture(failure);
                })
                .thenAccept(remarks::add);
    }

    /** A second attempt, for a moved tag, makes the same remarks. */
    private Undoing remarked() {
        remarks.removeIf(decision.evidence()::contains);
        return guard.with(
                new UndoDecision(
                        decision.revision(),
                        decision.evidence() + String.join("", remarks),
                        decision.pods(),
                        List.copyOf(exempt)),
                guard.pins());
    }

    /** Only administrators may ask for content of a Secret that is gone already. The annotation usually asks before that. */
    private boolean isWithheld(JournalEntry replacement, GuardHistory history) {
        require("get", replacement.key());
        ResourceKey annotated = GuardSetting.valueOf(workload.object()).isEmpty()
                ? ResourceKey.clusterScoped(Resources.NAMESPACES, workload.key().namespace())
                : workload.key();
        return !ports.allows(author(), "*", ResourceKey.clusterScoped("*.*", "*"))
                && history.back(annotated)
                        .takeWhile(row -> !GuardSetting.valueOf(row.object()).isEmpty())
                        .noneMatch(row -> row.revision() < replacement.revision());
    }

    private void require(String verb, ResourceKey key) {
        if (!ports.allows(author(), verb, key)) {
            throw new GuardReversal.Impossible(
                    "the author of the annotation " + GuardSetting.ANNOTATION + " may not " + verb + ' ' + key + '.');
        }
    }

    private UserInfo author() {
        if (author == null) {
            throw new GuardReversal.Impossible("the history does not tell who set the annotation "
                    + GuardSetting.ANNOTATION + ". Remove it, and set it again.");
        }
        return author;
    }

    private WriteRequest request(Write write) {
        return write.creates()
                ? new WriteRequest.Create(write.key(), write.body().deepCopy(), options())
                : patch(write.key(), write.body());
    }

    private CompletionStage<?> write(Write write) {
        return context.objects().write(request(write)).thenCompose(written -> {
            results.add(written.object());
            return returnFields(written.object(), write.former(), ATTEMPTS);
        });
    }

    /** Otherwise the next server-side apply would have conflicts. */
    private CompletionStage<Void> returnFields(StoredObject object, StoredObject former, int attempts) {
        if (!FormerManagers.hasBorrowed(object.view())) {
            return CompletableFuture.completedFuture(null);
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .put("resourceVersion", Long.toString(object.revision()))
                .set("managedFields", FormerManagers.returned(object.view(), List.of(former.view())));
        return context.objects()
                .write(patch(object.key(), patch))
                .thenAccept(_ -> {})
                .exceptionallyCompose(failure -> {
                    if (attempts > 1) {
                        return context.objects()
                                .get(object.key())
                                .thenCompose(live -> returnFields(live, former, attempts - 1));
                    }
                    LOG.warn(
                            "fields of {} stay with the manager {}: {}",
                            object.key(),
                            FormerManagers.MANAGER,
                            Failures.text(failure));
                    return CompletableFuture.completedFuture(null);
                });
    }

    /** The failing pods that the workload's controller would leave. A StatefulSet waits for one that has stopped being ready. */
    private List<ResourceKey> podsToReplace() {
        boolean rolls =
                (watched.changesTemplateOf(guard.good()) || !guard.pins().isEmpty()) && workload.replacesPods();
        Predicate<ResourceKey> blocks = pod -> workload.key().resource().equals(Resources.STATEFUL_SETS)
                && context.feed()
                        .find(pod)
                        .filter(found -> !found.asPod().status().isReady())
                        .isPresent();
        return decision.pods().keySet().stream()
                .sorted()
                .map(name -> new ResourceKey(Resources.PODS, workload.key().namespace(), name))
                .filter(pod -> (!rolls || blocks.test(pod)) && ports.allows(author(), "delete", pod))
                .toList();
    }

    private CompletionStage<?> delete(ResourceKey pod) {
        return context.objects()
                .write(new WriteRequest.Delete(pod, null, null, decision.pods().get(pod.name()), null, options()))
                .handle((_, failure) -> {
                    if (failure != null && !ObjectWriter.isExpected(failure)) {
                        LOG.warn(
                                "cannot replace {}, which has started with an undone change: {}",
                                pod,
                                Failures.text(failure));
                    }
                    return pod;
                });
    }

    /** The good setup with the later edits that were kept, and with what admission has made of the writes. */
    private Setup result() {
        Map<String, String> configs = new TreeMap<>(
                guard.good().withEdits(watched.change(), watched.seen()).configs());
        watched.seen().configs().forEach((name, digest) -> configs.replace(name, ConfigContent.ABSENT, digest));
        configs.keySet()
                .removeIf(name -> context.feed()
                        .find(ConfigContent.key(workload.key().namespace(), name))
                        .filter(GuardSetting::isOff)
                        .isPresent());
        Setup result = new Setup(guard.good().template(), guard.good().declared(), configs);
        for (StoredObject written : results) {
            if (written.key().equals(workload.key())) {
                result = Setup.of(new GuardedWorkload(written), configs);
            } else {
                configs.put(ConfigContent.name(written.key()), ConfigContent.digest(written));
            }
        }
        return result;
    }

    private WriteRequest patch(ResourceKey key, ObjectNode patch) {
        return new WriteRequest.Patch(key, "", WriteRequest.PatchType.MERGE, Json.write(patch), options());
    }

    private WriteOptions options() {
        return WriteOptions.internal(author(), FormerManagers.MANAGER, now())
                .because(Reason.GUARD
                        .at(0)
                        .noting(workload.object().kind() + ' ' + workload.key().name()));
    }

    private Instant now() {
        return context.clock().instant();
    }

    private static <T> CompletionStage<?> each(List<T> items, Function<T, CompletionStage<?>> step) {
        CompletionStage<?> last = CompletableFuture.completedFuture(null);
        for (T item : items) {
            last = last.thenCompose(_ -> step.apply(item));
        }
        return last;
    }
}
