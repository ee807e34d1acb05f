package dev.troupe.admission.dynamic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.conversion.Conversions;
import dev.troupe.engine.DecidedWrites;
import dev.troupe.engine.Decision;
import dev.troupe.protocol.object.Admission;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.Renewal;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * An {@link ObjectClient} that decides a write of a custom object in the version that its request names (ADR 24). It reads the
 * object, converts it to that version, runs the engine, and sends the result to the entity in the storage version. If the object
 * has changed meanwhile, it starts again, until the request's deadline.
 */
public final class VersionedWrites implements ObjectClient {
    private static final int NOT_FOUND = 404;

    private final ObjectClient entities;
    private final Kinds kinds;
    private final Conversions conversions;
    private final InstantSource clock;

    public VersionedWrites(ObjectClient entities, Kinds kinds, Conversions conversions, InstantSource clock) {
        this.entities = entities;
        this.kinds = kinds;
        this.conversions = conversions;
        this.clock = clock;
    }

    @Override
    public CompletionStage<StoredObject> get(ResourceKey key) {
        return entities.get(key);
    }

    @Override
    public CompletionStage<WriteResponse> write(WriteRequest request) {
        RequestedVersion version;
        try {
            version = decidedHere(request);
        } catch (ApiException gone) {
            return CompletableFuture.failedFuture(gone);
        }
        return version == null ? entities.write(request) : Stages.run(() -> write(request, version));
    }

    /** The result of a dry run in the version of the request, before the storage version has pruned it. Blocks. */
    WriteResponse preview(WriteRequest dryRun) {
        RequestedVersion version = decidedHere(dryRun);
        return version == null ? Stages.await(entities.write(dryRun)) : decide(dryRun, version, current(dryRun));
    }

    /** Null if the entity decides. */
    private @Nullable RequestedVersion decidedHere(WriteRequest request) {
        if (request.options().version() == null) {
            return null;
        }
        RequestedVersion version = RequestedVersion.of(request, kinds, conversions);
        return version != null && version.isBeyondEntities(request) ? version : null;
    }

    private WriteResponse write(WriteRequest request, RequestedVersion version) {
        while (true) {
            StoredObject current = current(request);
            WriteResponse decided = decide(Copies.of(request), version, current);
            ObjectNode result = version.conversion().toStored(decided.object().tree());
            try {
                WriteResponse stored = Stages.await(entities.write(DecidedWrites.of(request, current, result)));
                return new WriteResponse(stored.object(), stored.outcome(), decided.warnings());
            } catch (ApiException refusal) {
                boolean wasCreated =
                        Subjects.mayCreate(request) && refusal.reason().equals("AlreadyExists");
                if (!wasCreated && !Admission.isStale(refusal)) {
                    throw refusal;
                }
            }
        }
    }

    /** Null if there is no object. For a create it is always null, because the entity refuses a name that is taken. */
    private @Nullable StoredObject current(WriteRequest request) {
        if (request instanceof WriteRequest.Create) {
            return null;
        }
        try {
            return Stages.await(entities.get(request.key()));
        } catch (ApiException refusal) {
            if (refusal.code() != NOT_FOUND) {
                throw refusal;
            }
            return null;
        }
    }

    /** The response has the version of the request, and the revision of {@code current}. */
    private WriteResponse decide(WriteRequest request, RequestedVersion version, @Nullable StoredObject current) {
        Renewal served = current == null
                ? null
                : new Renewal(current.revision(), version.conversion().toServed(current.tree()));
        WriteRequest renewed = request.with(request.options().renewed(served, Duration.ZERO));
        WriteResponse response = switch (version.engine().decide(current, renewed, clock.instant())) {
            case Decision.Persist persist -> persist.answer();
            case Decision.Answer(var unchanged) ->
                new WriteResponse(
                        StoredObject.of(
                                request.key(), Objects.requireNonNull(served).object()),
                        unchanged.outcome(),
                        unchanged.warnings());
            case Decision.Allocate _ -> throw new IllegalStateException("custom objects have no allocated values");
        };
        return response.at(current == null ? 0 : current.revision());
    }
}
