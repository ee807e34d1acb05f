package dev.troupe.apicommands.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.history.HistoryJson;
import dev.troupe.protocol.history.UndoAnswer;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers of other versions, which lack fields or have unknown ones. */
class TrialAndUndoTextTest {
    private static TrialReport trial(String lines) throws IOException {
        return TrialReport.of(Json.read("{\"after\":3}"), (ArrayNode) Json.read(lines));
    }

    @Test
    void aTrialKeepsUnknownFieldsAndVerdicts() throws IOException {
        TrialReport report = trial("""
                [{"verdict":"mutated","revision":4,"at":"T","user":"ann","operation":"CREATE","resource":"nodes",
                  "name":"n","message":"m"}, {"writes":{"allowed":2,"refused":1},"later":1}]""");

        assertThat(report.findings()).containsExactly("mutated  4  T  ann  create  nodes/n: m");
        assertThat(report.summary()).containsExactly("1 of 3 writes would have been refused");
        assertThat(report.json().path("later").asInt()).isOne();
        report.requireComplete();
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "1, 0, 3", "1, 1, 4"})
    void aTrialSucceedsOnlyIfAllWritesWereTried(int untried, int refused, int exitCode) throws IOException {
        String summary = "[{\"writes\":{\"allowed\":2,\"untried\":%d,\"refused\":%d}}]".formatted(untried, refused);
        assertThat(trial(summary).exitCode()).isEqualTo(exitCode);
    }

    @Test
    void aStoppedTrialSaysWhereToGoOn() throws IOException {
        TrialReport report = trial("[{\"stopped\":\"slow\",\"reached\":7,\"writes\":{}}]");

        assertThatThrownBy(report::requireComplete)
                .hasMessage("the trial stopped early: slow; --since 8 goes on from there");
    }

    @Test
    void anUndoPrintsUnknownWordsAsTheyAre() {
        UndoAnswer answer = HistoryJson.read(Json.read("""
                {"steps":[{"resource":"nodes","name":"n","action":"move","users":["ann"],"later":1},
                          {"resource":"nodes","name":"o","action":"update","users":["bob"]}],
                 "results":[{"resource":"nodes","name":"n","result":"skipped","message":"m"}]}"""), UndoAnswer.class);

        assertThat(UndoText.plan(answer)).startsWith("move nodes/n  (undoes ann)", "~ nodes/o  (undoes bob)");
        assertThat(UndoText.results(answer)).containsExactly("skipped: nodes/n: m", "Undone: 0 of 2.");
        assertThat(answer.interrupted()).isNull();
        assertThat(answer.wasWritten()).isFalse();
    }
}
