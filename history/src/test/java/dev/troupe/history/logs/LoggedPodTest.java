package dev.troupe.history.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.api.Json;
import dev.troupe.protocol.history.HistoryJson;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoggedPodTest {
    private static LoggedPod read(String json) {
        return HistoryJson.read(Json.read(json), LoggedPod.class);
    }

    @Test
    void isWrittenAsStoredRecordingsHaveIt() {
        String stored = """
                {"namespace":"store","name":"crash","uid":"f89692c5-82f2-4ac2-a702-cc89775d8486",\
                "node":"node-1","owners":[]}""";
        assertThat(Json.toTree(read(stored))).hasToString(stored);
    }

    @Test
    void absentFieldsAreEmptyAndUnknownOnesAreIgnored() {
        assertThat(read("{\"name\":\"web\",\"later\":1}")).isEqualTo(new LoggedPod("", "web", "", "", List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> read("null"));
    }
}
