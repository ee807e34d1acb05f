package dev.troupe.protocol.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import org.junit.jupiter.api.Test;

/** The commands read these records from servers of earlier and later releases. */
class JournalAnswersTest {
    @Test
    void aVerificationMayLackItsMembersAndHaveFurtherFields() {
        String line = """
                {"verified":10,"live":9,"rows":8,"objects":7,"differences":1,"later":true}""";
        assertThat(Json.as(Json.read(line), VerificationResult.class))
                .isEqualTo(new VerificationResult(10, 9, 8, 7, 1, 0));
    }

    @Test
    void aJournalThatWasNeverCompactedHasNoTimeOfCompaction() {
        String line = """
                {"head":10,"compacted":0,"swept":0,"rows":8,"bytes":4096,"retentionSeconds":60}""";
        CompactionStatus status = new CompactionStatus(0, 0, 10, null, 8, 4096, 60);
        assertThat(Json.as(Json.read(line), CompactionStatus.class)).isEqualTo(status);
        assertThat(Json.toTree(status)).hasToString(line);
    }
}
