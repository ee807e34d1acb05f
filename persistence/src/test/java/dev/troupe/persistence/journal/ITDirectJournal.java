package dev.troupe.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.Persistence;
import dev.troupe.persistence.support.ObjectEntity;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.EntityJournal;
import dev.troupe.protocol.journal.EntityJournal.LastEntry;
import dev.troupe.protocol.journal.JournalEntry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ITDirectJournal {
    private static final ResourceKey KEY = new ResourceKey("configmaps", "default", "web");
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final ActorTestKit kit = ActorTestKit.create("troupe", TestSystem.local(TestDatabase.create()));
    private final EntityJournal journal = Persistence.get(kit.system()).journal();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void anEntityContinuesAfterItsLastEntry() {
        assertThat(last()).isEqualTo(new LastEntry(0, null));

        JournalEntry first = ObjectEntity.put(KEY, null, Map.of(), "one");
        assertThat(journal.append(first, 1)).succeedsWithin(PATIENCE);
        assertThat(first.revision()).isEqualTo(1);
        assertThat(last()).isEqualTo(new LastEntry(1, first.object()));

        JournalEntry gone = new JournalEntry(ChangeType.DELETED, first.event(), first.object());
        assertThat(journal.append(gone, 2)).succeedsWithin(PATIENCE);
        assertThat(gone.revision()).isEqualTo(2);
        assertThat(last()).isEqualTo(new LastEntry(2, null));
    }

    @Test
    void anOutdatedEntityCannotWrite() {
        JournalEntry first = ObjectEntity.put(KEY, null, Map.of(), "one");
        assertThat(journal.append(first, 1)).succeedsWithin(PATIENCE);

        assertThat(journal.append(ObjectEntity.put(KEY, first, Map.of(), "late"), 1))
                .failsWithin(PATIENCE)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(JournalException.Refused.class);

        assertThat(last()).isEqualTo(new LastEntry(1, first.object()));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 5})
    void acceptsOnlyTheSuccessorOfTheHighestRowAfterCompaction(long number) {
        JournalEntry entry = ObjectEntity.put(KEY, null, Map.of(), "one");
        for (int written = 1; written <= 3; written++) {
            assertThat(journal.append(ObjectEntity.put(KEY, written == 1 ? null : entry, Map.of(), "v"), written))
                    .succeedsWithin(PATIENCE);
        }
        assertThat(Persistence.get(kit.system()).history().compact(3).deleted()).isEqualTo(2);

        assertThat(journal.append(entry, number))
                .failsWithin(PATIENCE)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(JournalException.Refused.class);

        assertThat(last().number()).isEqualTo(3);
        assertThat(journal.append(entry, 4)).succeedsWithin(PATIENCE);
    }

    private LastEntry last() {
        return journal.last(KEY.path()).toCompletableFuture().join();
    }
}
