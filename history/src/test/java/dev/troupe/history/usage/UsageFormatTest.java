package dev.troupe.history.usage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.troupe.api.Json;
import dev.troupe.apiserver.node.PastUsages;
import dev.troupe.history.query.LineResponse;
import dev.troupe.protocol.usage.Measure;
import dev.troupe.protocol.usage.UsagePoint;
import dev.troupe.protocol.usage.UsageQuery;
import dev.troupe.protocol.usage.UsageSource;
import dev.troupe.protocol.usage.UsageTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The web page, scripts and recordings depend on these names, their order and the form of the numbers. */
class UsageFormatTest {
    private static final String SHORT_LINE = """
            {"usage":{"node":"a","type":"CONTAINER","namespace":"shop","object":"Pod/web","uid":"u","created":5,\
            "part":"app","owner":"","workload":"w"},"points":[[60,1000,7]]}""";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private static UsagePoint cpu(long millis, long micros) {
        return new UsagePoint().add(Measure.MILLIS, millis).add(Measure.CPU_MICROS, micros);
    }

    @Test
    void wholeNumbersHaveNoFractionAndOthersHaveSixDigits() throws IOException {
        UsageSource source = UsageSource.of(UsageSource.Type.CONTAINER, "shop", "Pod/web", "app");
        UsageTable table = new UsageTable();
        table.add(source, 0, cpu(3000, 1_000_000).add(Measure.MEMORY_BYTES, 5_000_000_000L));
        table.add(source, 60, cpu(1000, 2_000_000));
        table.add(source, 120, cpu(1000, 20));
        PastUsages.Answers answers = new PastUsages.Answers(Map.of("a", table), Map.of("b", "it is away"));
        new UsageAnswer(answers, new UsageQuery(0, 180, 60, "shop", 0, Set.of()), _ -> true)
                .write(Metric.parse("cpu,memory,heap"), out);
        assertThat(out.toString(UTF_8)).isEqualTo("""
                {"stepSeconds":60,"series":[\
                {"metric":"cpu","labels":{"container":"app","pod":"web"},"points":[[0,0.333333],[60,2],[120,2.0E-5]]},\
                {"metric":"memory","labels":{"container":"app","pod":"web"},"points":[[0,5000000000]]}],\
                "missing":[{"node":"b","reason":"it is away"}]}
                """);
    }

    @Test
    void aRecordedLineWithFewerMeasuresIsReadAndWrittenWithAll() {
        LineResponse.line(out, UsageSeries.read(Json.read(SHORT_LINE)).line());
        assertThat(out.toString(UTF_8)).isEqualTo(SHORT_LINE.replace("7]", "7" + ",0".repeat(23) + "]") + '\n');
    }

    @Test
    void aRecordedLineOfAnUnknownTypeIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> UsageSeries.read(Json.read(SHORT_LINE.replace("CONTAINER", "GPU"))));
    }
}
