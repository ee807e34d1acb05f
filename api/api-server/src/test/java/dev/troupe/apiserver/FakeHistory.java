package dev.troupe.apiserver;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.CompactionResult;
import dev.troupe.protocol.history.CompactionStatus;
import dev.troupe.protocol.history.JournalRange;
import dev.troupe.protocol.history.JournalRows;
import dev.troupe.protocol.history.JournalSpace;
import dev.troupe.protocol.history.KeptContent;
import dev.troupe.protocol.history.KeyFilter;
import dev.troupe.protocol.history.ListedEvent;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.protocol.history.RevisionRange;
import dev.troupe.protocol.history.VerificationError;
import dev.troupe.protocol.history.VerificationResult;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A history that the test defines. */
public final class FakeHistory implements ClusterHistory {
    public static final ObjectEvent NO_EVENT =
            new ObjectEvent(List.of(), null, new UserInfo("", List.of()), "", Instant.EPOCH);

    public final List<StoredObject> objects = new ArrayList<>();
    /** The objects at some revisions; at the others there are {@link #objects}. */
    public final Map<Long, List<StoredObject>> states = new ConcurrentHashMap<>();

    public final List<JournalEntry> entries = new ArrayList<>();
    public final List<RevisionRange> asked = new ArrayList<>();
    public final List<VerificationError> differences = new ArrayList<>();
    public volatile boolean brokenBackup;
    public volatile KeptContent kept = KeptContent.NONE;
    public volatile JournalSpace space = JournalSpace.NONE;

    @Override
    public JournalSpace space() {
        return space;
    }

    @Override
    public KeptContent kept() {
        return kept;
    }

    @Override
    public JournalRange extent() {
        return new JournalRange(3, 10);
    }

    @Override
    public Instant begins() {
        return Instant.parse("2026-11-25T14:00:00Z");
    }

    @Override
    public long revisionAt(PointInTime moment) {
        return switch (moment) {
            case PointInTime.Revision(long number) -> number;
            case PointInTime.Time time -> 7;
        };
    }

    @Override
    public void state(long revision, Set<String> resources, Consumer<StoredObject> each) {
        if (revision < 3) {
            throw ApiException.expired("history before revision 3 has been compacted");
        }
        states.getOrDefault(revision, objects).forEach(each);
    }

    @Override
    public void collection(
            long revision, FeedFilter place, Predicate<ResourceKey> wanted, Predicate<StoredObject> each) {
        FeedFilter keys = new FeedFilter(place.resource(), place.namespace(), place.name(), null, null, _ -> true);
        List<StoredObject> all = new ArrayList<>();
        state(revision, all::add);
        all.sort(Comparator.comparing(StoredObject::key));
        for (StoredObject object : all) {
            if (keys.test(object) && wanted.test(object.key()) && !each.test(object)) {
                return;
            }
        }
    }

    @Override
    public Instant timeOf(long revision) {
        state(revision, _ -> {});
        return begins().plusSeconds(revision);
    }

    @Override
    public void story(RevisionRange span, Consumer<JournalEntry> each) {
        asked.add(span);
        entries.stream()
                .filter(entry -> entry.revision() <= span.upTo() || span.upTo() >= extent().head())
                .filter(entry -> span.object() == null || entry.key().equals(span.object()))
                .forEach(each);
    }

    /** A test may define its states without the events between them, so each of their objects counts as written. */
    @Override
    public void listStory(long after, long upTo, KeyFilter wanted, Consumer<ListedEvent> each) {
        Stream.concat(objects.stream(), states.values().stream().flatMap(List::stream))
                .filter(object -> wanted.test(object.key()))
                .forEach(object -> each.accept(new ListedEvent(object.revision(), object.key(), object.jsonLength())));
        ClusterHistory.super.listStory(after, upTo, wanted, each);
    }

    @Override
    public <T> T lookUp(Function<JournalRows, T> reader) {
        return reader.apply(new ListedRows(entries));
    }

    @Override
    public VerificationResult verify(Consumer<VerificationError> each) {
        differences.forEach(each);
        return new VerificationResult(10, 9, 8, 7, differences.size());
    }

    @Override
    public CompactionStatus compaction() {
        return new CompactionStatus(3, 2, 10, "2026-11-25T15:00:00Z", 8, 4096, 604_800);
    }

    @Override
    public CompactionResult compact(long revision) {
        return new CompactionResult(revision, 4);
    }

    @Override
    public Map<String, byte[]> secretKeys() {
        return Map.of("k1", new byte[] {1, 2});
    }

    @Override
    public long rotateSecretKey() {
        return 5;
    }

    @Override
    public void backup(OutputStream target) throws IOException {
        for (int i = 0; i < 100_000; i++) {
            target.write(i);
        }
        if (brokenBackup) {
            throw ApiException.unavailable("the database does not answer", 1);
        }
    }
}
