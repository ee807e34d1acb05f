package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.view.ObjectMetaView;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TroupeAnnotationsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            troupe.dev/restart-on-change | 1;t;T;true;True;TRUE; yes ;on | true
            troupe.dev/built-in-dns | False;no;OFF;0 | false
            troupe.dev/built-in-dns | ;ture | ''
            troupe.dev/keep-logs | False;never | false
            troupe.dev/keep-logs | '' | ''
            troupe.dev/guard | 1d | 1d
            troupe.dev/guard | 29s;1d1s;60 | false
            troupe.dev/exclusive | True;exactly true; true | ''
            troupe.dev/issuer | ACME | acme
            troupe.dev/move-when | sometimes | unmounted
            local.troupe.dev/backup | Off;false | off
            local.troupe.dev/backup | 0;true;1M;1w;59s;-1d;999999d | ''
            """)
    void readsValuesAsTheTableSpellsThem(String key, String texts, String value) {
        for (String text : texts.split(";", -1)) {
            ObjectNode object = Json.object();
            object.withObject("/metadata/annotations").put(key, text);
            assertThat(ObjectMetaView.of(object).setting(key)).as(text).isEqualTo(value);
        }
    }

    @ParameterizedTest
    @CsvSource({"0,PT0S", "+90s,PT90S", "1h30m,PT90M", "0001d,P1D", "1.5d,PT36H", "1d12h,PT36H", "9999d,P9999D"})
    void readsTimes(String text, Duration time) {
        assertThat(TroupeAnnotations.time(text)).contains(time);
    }
}
