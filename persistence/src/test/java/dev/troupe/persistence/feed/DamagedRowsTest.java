package dev.troupe.persistence.feed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.persistence.journal.EntrySerializer;
import dev.troupe.persistence.journal.Row;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.EntryCodec;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.object.UserInfo;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Rows that cannot be decoded, as a follower or a starting node meets them. */
class DamagedRowsTest {
    private static final ResourceKey KEY = new ResourceKey("configmaps", "default", "a");
    private static final StoredObject OBJECT = StoredObject.of(KEY, (ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"namespace": "default", "name": "a", "uid": "u"},
             "data": {"k": "ä\\n"}}"""));

    private final FeedView view = new FeedView(100, 1 << 20);

    @Test
    void anyDamageGivesAnObjectThatReadersCanUse() {
        Random random = new Random(Long.getLong("troupe.random.seed", 1));
        byte[] whole = bytes(ChangeType.UPDATED, OBJECT);
        int placeholders = 0;
        for (int i = 0; i < 5000; i++) {
            byte[] damaged = whole.clone();
            damaged[random.nextInt(whole.length)] = (byte) random.nextInt(256);
            Row row = row(1, i % 10 == 0 ? Arrays.copyOf(whole, random.nextInt(whole.length)) : damaged);

            StoredObject object = Objects.requireNonNull(CommittedRow.of(row).object());

            assertThat(object.key()).isEqualTo(KEY);
            assertThat(object.view().path("metadata").isObject()).isTrue();
            assertThat(Json.read(object.json()).at("/metadata/resourceVersion").asText())
                    .isEqualTo("1");
            assertThat(row.entry().object()).isEqualTo(object);
            placeholders += UnreadableObjects.isPlaceholder(object) ? 1 : 0;
        }
        assertThat(placeholders).isBetween(1000, 4000);
    }

    @Test
    void aRunningNodeKeepsTheEarlierVersionUntilTheObjectIsDeleted() {
        view.startAt(0);
        apply(1, bytes(ChangeType.CREATED, OBJECT));

        apply(2, new byte[] {'U'});
        assertThat(view.unreadable()).containsExactly(KEY);
        assertThat(view.find(KEY)).contains(OBJECT.at(1));

        apply(3, bytes(ChangeType.DELETED, UnreadableObjects.placeholder(KEY)));
        assertThat(view.unreadable()).isEmpty();
        assertThat(view.find(KEY)).isEmpty();
    }

    @Test
    void aLaterRowMakesTheObjectReadableAgain() {
        view.load(CommittedRow.of(row(1, new byte[0])));
        view.startAt(1);
        assertThat(view.unreadable()).containsExactly(KEY);
        assertThat(view.find(KEY)).isEmpty();

        apply(2, bytes(ChangeType.UPDATED, OBJECT));

        assertThat(view.unreadable()).isEmpty();
        assertThat(view.find(KEY)).contains(OBJECT.at(2));
    }

    private void apply(long revision, byte[] bytes) {
        view.apply(List.of(CommittedRow.of(row(revision, bytes))));
    }

    private static Row row(long revision, byte[] bytes) {
        return new Row(revision, KEY.path(), revision, EntrySerializer.IDENTIFIER, EntryCodec.VERSION, bytes);
    }

    private static byte[] bytes(ChangeType type, StoredObject object) {
        ObjectEvent event =
                new ObjectEvent(List.of(), null, new UserInfo("alice", List.of()), "update", Instant.EPOCH, null);
        return EntryCodec.encode(new JournalEntry(type, event, object));
    }
}
