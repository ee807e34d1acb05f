package dev.troupe.apicommands.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.protocol.history.BlameHead;
import dev.troupe.protocol.history.BlameLine;
import dev.troupe.protocol.history.HistoryJson;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class BlameTextTest {
    private final BlameText text = new BlameText(ZoneId.of("Europe/Berlin"));

    private static BlameHead head(String json) {
        return HistoryJson.read(Json.read(json), BlameHead.class);
    }

    @Test
    void controllersStandInBracketsAndOldLinesNameNobody() {
        String lines = """
                [{"revision":9,"at":"2026-12-01T10:00:00Z","orEarlier":true,"text":"spec:"},
                 {"revision":120,"at":"2026-12-01T11:00:00.5Z","user":"ann","text":"  replicas: 3","before":2},
                 {"revision":121,"at":"2026-12-01T11:00:01Z","user":"system:serviceaccount:kube-system:job-controller",
                  "text":"  note: \\u001b","before":""}]""";
        assertThat(text.lines(Json.read(lines)
                        .valueStream()
                        .map(line -> HistoryJson.read(line, BlameLine.class))
                        .toList()))
                .containsExactly(
                        " ^9  2026-12-01 11:00:00  or earlier        | spec:",
                        "120  2026-12-01 12:00:00  ann               |   replicas: 3  # was 2",
                        "121  2026-12-01 12:00:01  (job-controller)  |   note: \\u001b  # was \"\"");
    }

    @Test
    void notesSayWhatIsDeletedAndWhereTheSearchEnded() {
        assertThat(text.notes(head("""
                        {"resource":"pods","namespace":"a","name":"p","revision":50,"compacted":3,"changes":2000,
                         "deleted":{"revision":40,"at":"2026-12-01T10:00:00Z","user":"ann"},
                         "searchEnded":{"revision":7,"reason":"limit"}}""")))
                .containsExactly(
                        "pods/a/p at revision 50; times are in Europe/Berlin",
                        "it was deleted by ann at 2026-12-01 11:00:00 (revision 40); this is its last state",
                        "lines with ^ were set at revision 7 or earlier: only the last 2000 changes were searched;"
                                + " --at 7 searches further");
    }

    @Test
    void aReasonOfALaterReleaseIsNotTakenForCompaction() {
        String head = "{\"searchEnded\":{\"revision\":7,\"reason\":\"%s\"}}";
        assertThat(text.notes(head(head.formatted("compacted"))).getLast())
                .endsWith("older history has been compacted");
        assertThat(text.notes(head(head.formatted("timeout"))).getLast()).endsWith("the search ended there (timeout)");
    }
}
