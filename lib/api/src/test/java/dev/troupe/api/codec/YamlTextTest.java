package dev.troupe.api.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.ApiException;
import dev.troupe.api.FieldValidation;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlTextTest {
    private static final String MANIFEST = "apiVersion: v1\nkind: ConfigMap\ndata: {t: \"Grüße 𝄞\"}\n";
    private static final String CONFIG_MAP = "io.k8s.api.core.v1.ConfigMap";

    private static String read(byte[] body) {
        return new ObjectDecoder()
                .decode(body, "application/yaml", CONFIG_MAP, FieldValidation.STRICT)
                .object()
                .at("/data/t")
                .asText();
    }

    @ParameterizedTest
    @CsvSource({"'',UTF-8", "efbbbf,UTF-8", "fffe,UTF-16LE", "feff,UTF-16BE"})
    void readsWhatEditorsWrite(String mark, Charset charset) {
        String body = mark + HexFormat.of().formatHex(MANIFEST.getBytes(charset));
        assertThat(read(HexFormat.of().parseHex(body))).isEqualTo("Grüße 𝄞");
    }

    @Test
    void refusesOtherLettersAndSaysWhy() {
        assertThatThrownBy(() -> read("data: {t: \"Grüße\"}".getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOfSatisfying(ApiException.class, refusal -> {
                    assertThat(refusal.code()).isEqualTo(400);
                    assertThat(refusal.text()).contains("yaml: invalid leading UTF-8 octet");
                });
    }

    @ParameterizedTest
    @CsvSource({
        "61ff,invalid leading UTF-8 octet",
        "6180,invalid leading UTF-8 octet",
        "61df65,invalid trailing UTF-8 octet",
        "61e282,incomplete UTF-8 octet sequence",
        "c080,invalid length of a UTF-8 sequence",
        "eda080,invalid Unicode character",
        "f4908080,invalid Unicode character",
        "fffe61,incomplete UTF-16 character",
        "fffe00dc6100,unexpected low surrogate area",
        "fffe00d8,incomplete UTF-16 surrogate pair",
        "feffd8000061,expected low surrogate area",
    })
    void tellsWhatIsNoCharacter(String body, String cause) {
        assertThatThrownBy(() -> YamlText.of(HexFormat.of().parseHex(body))).hasMessage("yaml: " + cause);
    }

    @Test
    void theReplacementCharacterItselfIsText() throws DecodingException {
        assertThat(YamlText.of("a\ufffd".getBytes(StandardCharsets.UTF_8))).isEqualTo("a\ufffd");
    }
}
