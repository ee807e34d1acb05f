package dev.troupe.resource.migration;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectReconciler;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.history.SecretEncryption;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Brings the objects of a custom kind to its storage version. Any write does that, so each outdated object gets an empty patch.
 *
 * <p>The stored objects are the only record of the progress. So after a failover, and after a change of the definition, the
 * migration begins again and finds what is left. It succeeds only when a search through all objects finds no outdated one.
 *
 * <p>The stored form of Secrets is their encryption, so their migration brings all rows to the newest key.
 */
final class StorageMigrationReconciler implements ObjectReconciler {
    private static final int OBJECTS_AT_ONCE = 20;
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);
    private static final ReconcileResult AGAIN = ReconcileResult.again(Duration.ZERO);

    /** Other nodes may store objects in the former version until they have received the changed definition. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** A migration may be applied together with its definition. Kubernetes waits as long. */
    private static final Duration WAIT_FOR_DEFINITION = Duration.ofMinutes(1);

    /** The HTTP status codes after which a retry would fail too. */
    private static final Set<Integer> FINAL_REFUSALS = Set.of(400, 403, 413, 422);

    private static final String COMPLETED = "Migration completed";
    private static final String ONE_FORM =
            COMPLETED + ". Nothing was rewritten, because this resource has only one stored form.";

    private final ResourceKey key;
    private final Controller.Context context;
    private final ObjectWriter writer;
    private final SecretEncryption secrets;
    private @Nullable Pass pass;

    /** The work for one generation of the definition. */
    private static final class Pass {
        final MigratedDefinition definition;
        final Instant graceEnd;

        /** Sorts before all objects of the resource. */
        final ResourceKey start;

        /** Where the next search begins, so that an object that cannot be converted does not hold up the others. */
        ResourceKey cursor;

        Instant nextReport = Instant.MIN;

        /** Whether {@link #GRACE} has passed, and this node has received all that was written until then. */
        volatile boolean isGraceOver;

        Pass(MigratedDefinition definition, Instant now) {
            this.definition = definition;
            this.graceEnd = now.plus(GRACE);
            this.start = ResourceKey.clusterScoped(definition.object().key().name(), " ");
            this.cursor = start;
        }
    }

    private record Refusal(ResourceKey object, ApiException error) {
        boolean isFinal() {
            return FINAL_REFUSALS.contains(error.code());
        }

        String text() {
            return object + ": " + error.text();
        }
    }

    StorageMigrationReconciler(ResourceKey key, Controller.Context context, SecretEncryption secrets) {
        this.secrets = secrets;
        this.key = key;
        this.context = context;
        this.writer = new ObjectWriter(context, "storage-version-migrator-controller");
    }

    @Override
    public List<FeedFilter> watched(StoredObject self) {
        StorageMigration migration = new StorageMigration(self);
        if (migration.isOver()) {
            return List.of();
        }
        return List.of(
                FeedFilter.of(Resources.STORAGE_VERSION_MIGRATIONS),
                FeedFilter.of(Resources.CUSTOM_RESOURCE_DEFINITIONS).named(migration.resource()));
    }

    @Override
    public boolean changed(Change change) {
        return !change.object().key().equals(key);
    }

    @Override
    public Duration pause() {
        return PAUSE;
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(StoredObject self) {
        StorageMigration migration = new StorageMigration(self);
        if (migration.isOver()) {
            return ReconcileResult.nothing();
        }
        if (migration.resource().equals(Resources.SECRETS)) {
            return migration.hasBegun() ? encryptSecrets(migration) : begin(migration);
        }
        if (migration.isOfBuiltInKind()) {
            return report(migration.succeeded(ONE_FORM, context.feed().head(), now()));
        }
        MigratedDefinition definition = context.feed()
                .find(ResourceKey.clusterScoped(Resources.CUSTOM_RESOURCE_DEFINITIONS, migration.resource()))
                .map(MigratedDefinition::new)
                .orElse(null);
        if (definition == null || !definition.isServed()) {
            return failWithoutDefinition(migration);
        }
        List<StoredObject> all = context.feed()
                .list(FeedFilter.of(Resources.STORAGE_VERSION_MIGRATIONS))
                .objects();
        if (all.stream().map(StorageMigration::new).anyMatch(migration::waitsFor)) {
            return ReconcileResult.nothing();
        }
        if (!migration.hasBegun()) {
            return begin(migration);
        }
        if (!definition.announces(key.name())) {
            return ReconcileResult.of(writer.status(definition.object().key(), definition.running(key.name(), now())));
        }
        if (pass == null || !pass.definition.hasSameSpec(definition)) {
            pass = new Pass(definition, now());
        }
        return pass.isGraceOver ? rewrite(migration, definition, pass) : awaitGrace(pass);
    }

    private CompletionStage<ReconcileResult> begin(StorageMigration migration) {
        return report(
                migration.running("The migration is running", context.feed().head(), now()));
    }

    private CompletionStage<ReconcileResult> encryptSecrets(StorageMigration migration) {
        return secrets.encryptAll()
                .handle((rows, failure) -> {
                    if (failure != null) {
                        String message = "Secrets may still have an older key. When `troupe status` shows no problem,"
                                + " create the migration again. The cause: "
                                + Failures.text(failure);
                        return migration.failed(message, now());
                    }
                    String message = COMPLETED + ". No stored Secret has an older key. Rewritten rows: " + rows + '.';
                    return migration.succeeded(message, context.feed().head(), now());
                })
                .thenCompose(this::report);
    }

    private CompletionStage<ReconcileResult> failWithoutDefinition(StorageMigration migration) {
        Instant limit = migration.object().metadata().creationTimestamp().plus(WAIT_FOR_DEFINITION);
        if (!migration.hasBegun() && now().isBefore(limit)) {
            return againAt(limit);
        }
        return report(migration.failed("resource does not exist in discovery", now()));
    }

    private CompletionStage<ReconcileResult> awaitGrace(Pass pass) {
        if (now().isBefore(pass.graceEnd)) {
            return againAt(pass.graceEnd);
        }
        return context.feed().catchUp().thenApply(_ -> {
            pass.isGraceOver = true;
            return AGAIN;
        });
    }

    private CompletionStage<ReconcileResult> rewrite(
            StorageMigration migration, MigratedDefinition definition, Pass pass) {
        ChangeFeed.Part part = context.feed().listAfter(definition.outdatedObjects(), pass.cursor, OBJECTS_AT_ONCE);
        boolean isWholeSearch = pass.cursor.equals(pass.start) && part.last() == null;
        if (isWholeSearch && part.objects().isEmpty()) {
            return finish(
                    definition, definition.succeeded(now()), migration.succeeded(COMPLETED, part.revision(), now()));
        }
        pass.cursor = Objects.requireNonNullElse(part.last(), pass.start);

        List<Refusal> refusals = new CopyOnWriteArrayList<>();
        List<CompletionStage<ReconcileResult>> writes = new ArrayList<>();
        for (StoredObject object : part.objects()) {
            writes.add(ReconcileResult.of(writer.merge(object.key(), Json.object())
                    .whenComplete((_, failure) -> {
                        if (failure != null && !ObjectWriter.isExpected(failure)) {
                            refusals.add(new Refusal(object.key(), ObjectWriter.refusal(failure)));
                        }
                    })));
        }
        boolean isReportDue = !now().isBefore(pass.nextReport);
        if (isReportDue) {
            pass.nextReport = now().plus(REPORT_INTERVAL);
        }
        return ReconcileResult.all(writes)
                .thenCompose(written -> afterWrites(migration, definition, refusals, isReportDue)
                        .thenApply(written.and(AGAIN)::and));
    }

    /** Called on any thread. */
    private CompletionStage<ReconcileResult> afterWrites(
            StorageMigration migration, MigratedDefinition definition, List<Refusal> refusals, boolean isReportDue) {
        if (refusals.isEmpty() && !isReportDue) {
            return ReconcileResult.nothing();
        }
        int outdated =
                context.feed().list(definition.outdatedObjects()).objects().size();
        int total = context.feed().list(definition.allObjects()).objects().size();
        String progress = outdated + "/" + total + " not yet migrated.";
        for (Refusal refusal : refusals) {
            if (refusal.isFinal()) {
                String message = progress + " migration encountered unhandled error: " + refusal.text();
                return finish(definition, definition.failed(now()), migration.failed(message, now()));
            }
        }
        String message = refusals.isEmpty()
                ? progress
                : progress + " Trying again after " + refusals.getFirst().text();
        return report(migration.running(message, context.feed().head(), now()));
    }

    /** The definition comes first, so that its {@code storedVersions} are right when the migration says Succeeded. */
    private CompletionStage<ReconcileResult> finish(
            MigratedDefinition definition, ObjectNode patch, ObjectNode migration) {
        return writer.status(definition.object().key(), patch)
                .thenCompose(written -> report(migration).thenApply(ReconcileResult.wrote(written)::and));
    }

    private CompletionStage<ReconcileResult> report(ObjectNode migration) {
        return writer.update(key, "status", migration).thenApply(ReconcileResult::wroteSelf);
    }

    private CompletionStage<ReconcileResult> againAt(Instant time) {
        return CompletableFuture.completedFuture(ReconcileResult.again(Duration.between(now(), time)));
    }

    private Instant now() {
        return context.clock().instant();
    }
}
