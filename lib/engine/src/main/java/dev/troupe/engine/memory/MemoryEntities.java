package dev.troupe.engine.memory;

import dev.troupe.api.ApiException;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.engine.AllocationRequest;
import dev.troupe.engine.CustomStrategy;
import dev.troupe.engine.Decision;
import dev.troupe.engine.ObjectEngine;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.time.InstantSource;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Entities without actors: the engine decides about each write, and the result goes to a {@link MemoryFeed}. */
public final class MemoryEntities implements ObjectClient {
    private final MemoryFeed feed;
    private final Kinds kinds;
    private final Map<String, ResourceStrategy> strategies;
    private final InstantSource clock;
    private final Supplier<UUID> uids;
    private final Consumer<JournalEntry> journal;
    private final Map<KindDefinition, ObjectEngine> engines = new IdentityHashMap<>();

    /** @param journal receives each row after its commit */
    public MemoryEntities(
            MemoryFeed feed,
            Kinds kinds,
            Map<String, ResourceStrategy> strategies,
            InstantSource clock,
            Supplier<UUID> uids,
            Consumer<JournalEntry> journal) {
        this.uids = uids;
        this.journal = journal;
        this.feed = feed;
        this.kinds = kinds;
        this.strategies = strategies;
        this.clock = clock;
    }

    @Override
    public CompletionStage<StoredObject> get(ResourceKey key) {
        return feed.find(key)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> CompletableFuture.failedFuture(ApiException.notFound(key)));
    }

    @Override
    public CompletionStage<WriteResponse> write(WriteRequest request) {
        return write(request, Map.of());
    }

    private CompletionStage<WriteResponse> write(WriteRequest request, Map<String, String> allocated) {
        synchronized (feed) {
            try {
                ObjectEngine engine = engine(request.key());
                StoredObject before = feed.find(request.key()).orElse(null);
                return switch (engine.decide(before, request, allocated, "", clock.instant())) {
                    case Decision.Answer(var answer) -> CompletableFuture.completedFuture(answer);
                    case Decision.Allocate missing ->
                        engine.allocator()
                                .allocate(
                                        request.key(),
                                        missing.requests(),
                                        request.options().dryRun())
                                .thenCompose(granted -> write(request, missing.with(granted)));
                    case Decision.Persist persist ->
                        request.options().dryRun()
                                ? CompletableFuture.completedFuture(
                                        persist.answer().at(before == null ? 0 : before.revision()))
                                : commit(engine, before, persist);
                };
            } catch (ApiException refusal) {
                return CompletableFuture.failedFuture(refusal);
            }
        }
    }

    private CompletionStage<WriteResponse> commit(
            ObjectEngine engine, @Nullable StoredObject before, Decision.Persist persist) {
        ResourceKey key = persist.entry().key();
        StoredObject after = persist.entry().state().object();
        long revision = feed.commit(key, after);
        persist.entry().committedAt(revision);
        WriteResponse written = persist.answer().at(revision);
        journal.accept(persist.entry());
        List<AllocationRequest> unused = engine.released(before, after);
        return unused.isEmpty()
                ? CompletableFuture.completedFuture(written)
                : engine.allocator().release(key, unused).thenApply(_ -> written);
    }

    private ObjectEngine engine(ResourceKey key) {
        KindDefinition kind = kinds.find(key.resource());
        if (kind == null) {
            throw ApiException.notFound(key);
        }
        return engines.computeIfAbsent(
                kind,
                _ -> new ObjectEngine(
                        kind,
                        kind.isCustom()
                                ? new CustomStrategy(kind)
                                : strategies.getOrDefault(key.resource(), ResourceStrategy.PASSIVE),
                        () -> uids.get().toString()));
    }
}
