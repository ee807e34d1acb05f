package dev.troupe.workload.guard;

import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.workload.guard.plan.GuardNotes;
import dev.troupe.workload.plan.Digests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps {@link GuardNotes} in Secrets in {@code kube-system}. There the users of a workload's namespace can neither forge an
 * author nor read the digests of Secrets.
 */
final class NotesStore {
    private static final String NAMESPACE = "kube-system";
    private static final String TYPE = "troupe.dev/rollout-guard";
    private static final String PREFIX = "troupe-guard-";
    private static final String OBJECT = "troupe.dev/guarded-object";
    private static final String NOTES = "notes";
    private static final Logger LOG = LoggerFactory.getLogger(NotesStore.class);

    private final ChangeFeed feed;
    private final ObjectWriter writer;

    /** @param secret null if there is none */
    record Loaded(ResourceKey object, @Nullable StoredObject secret, GuardNotes notes) {}

    NotesStore(ChangeFeed feed, ObjectWriter writer) {
        this.feed = feed;
        this.writer = writer;
    }

    /** The object whose notes a Secret has. */
    static Optional<ResourceKey> subject(StoredObject secret) {
        return secret.key().namespace().equals(NAMESPACE) && secret.key().name().startsWith(PREFIX)
                ? Optional.of(secret.metadata().annotation(OBJECT))
                        .filter(path -> !path.isEmpty())
                        .map(ResourceKey::parse)
                : Optional.empty();
    }

    Loaded load(ResourceKey object) {
        StoredObject secret = feed.find(key(object)).orElse(null);
        if (secret != null) {
            try {
                byte[] json = Base64.getDecoder().decode(Json.text(secret.view().path("data"), NOTES));
                return new Loaded(object, secret, Json.mapper().readValue(json, GuardNotes.class));
            } catch (IOException | IllegalArgumentException e) {
                LOG.warn(
                        "the guard of {} starts anew, because it cannot read {}: {}",
                        object,
                        secret.key(),
                        Failures.text(e));
            }
        }
        return new Loaded(object, secret, GuardNotes.none(""));
    }

    /** Fails with 409 if another instance of the guard has written since. */
    CompletionStage<WriteResponse> save(Loaded before, GuardNotes notes) {
        ResourceKey key = key(before.object());
        ObjectNode secret =
                Json.object().put("apiVersion", "v1").put("kind", "Secret").put("type", TYPE);
        ObjectNode metadata =
                secret.putObject("metadata").put("name", key.name()).put("namespace", NAMESPACE);
        metadata.putObject("annotations").put(OBJECT, before.object().path());
        secret.putObject("data").put(NOTES, Base64.getEncoder().encodeToString(json(notes)));
        if (before.secret() == null) {
            return writer.create(key, secret);
        }
        metadata.put("resourceVersion", Long.toString(before.secret().revision()));
        return writer.update(key, secret);
    }

    CompletionStage<ReconcileResult> delete(Loaded before) {
        return before.secret() == null
                ? ReconcileResult.nothing()
                : ReconcileResult.of(writer.because(Reason.OWNER.at(0)).deleteUnchanged(before.secret()));
    }

    private static byte[] json(GuardNotes notes) {
        try {
            return Json.mapper()
                    .writer()
                    .with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .writeValueAsBytes(notes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ResourceKey key(ResourceKey object) {
        return new ResourceKey(
                Resources.SECRETS, NAMESPACE, PREFIX + Digests.of(object.path().getBytes(StandardCharsets.UTF_8)));
    }
}
