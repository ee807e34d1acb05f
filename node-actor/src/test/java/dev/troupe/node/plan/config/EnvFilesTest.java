package dev.troupe.node.plan.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.node.plan.Scene;
import dev.troupe.protocol.pod.PodFields;
import io.fabric8.kubernetes.api.model.FileKeySelector;
import io.fabric8.kubernetes.api.model.FileKeySelectorBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EnvFilesTest {
    private static EnvFiles file(String text) {
        return new EnvFiles((_, _) -> Optional.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static FileKeySelector key(String key, boolean optional) {
        return new FileKeySelectorBuilder()
                .withVolumeName("v")
                .withPath("env")
                .withKey(key)
                .withOptional(optional)
                .build();
    }

    @Test
    void takesTheFirstValueLiterally() {
        EnvFiles files = file("# note\n\n  A='$(B) \"x\" \\n' # why\nB='one\nC=two'\nA='later'\nD= 'x'\n");
        assertThat(files.value(key("A", false))).isEqualTo("$(B) \"x\" \\n");
        assertThat(files.value(key("B", false))).isEqualTo("one\nC=two");
        assertThat(files.value(key("C", true))).isNull();
        assertThat(files.value(key("D", true))).isNull();
    }

    @Test
    void onlyOptionalValuesMayBeMissing() {
        EnvFiles none = new EnvFiles(EnvFiles.Source.NONE);
        assertThat(none.value(key("A", true))).isNull();
        assertThatThrownBy(() -> none.value(key("A", false)))
                .hasMessage("environment variable key \"A\" not found in file \"env\" of volume \"v\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            A        | missing '='
            ='x'     | empty variable name
            A ='x'   | whitespace before '=' is not allowed
            A=x      | value must be enclosed in single quotes
            A='x     | unclosed single quote
            A='x' y  | unexpected content after closing quote
            """)
    void namesTheLineOfAMistake(String line, String why) {
        assertThatThrownBy(() -> file("\n" + line).value(key("A", true)))
                .hasMessage("couldn't parse env file: invalid environment variable format at line 2: " + why);
    }

    @Test
    void refusesValuesThatNoProcessCouldGet() {
        assertThatThrownBy(() -> file("A='\0'").value(key("A", false))).hasMessageContaining("zero byte");
        EnvFiles large = file("A='" + "x".repeat(600_000) + "'");
        assertThat(large.value(key("A", false))).hasSize(600_000);
        assertThatThrownBy(() -> large.value(key("A", false))).hasMessageContaining("together");
    }

    @Test
    void aContainerGetsTheValuesAndCanReferToThem() {
        Scene scene = new Scene("""
                "containers":[{"name":"main","env":[
                {"name":"A","valueFrom":{"fileKeyRef":{"volumeName":"v","path":"env","key":"K"}}},{"name":"B","value":"$(A)!"}]}]""");
        EnvFiles.Source source =
                (volume, path) -> Optional.of(("K='" + volume + "/" + path + "'").getBytes(StandardCharsets.UTF_8));
        var addresses = new PodFields.Addresses(List.of(), List.of());
        assertThat(new Environment(
                                scene.typed(),
                                scene.container("main"),
                                ContainerPlanTest.OBJECTS,
                                addresses,
                                Map.of(),
                                source)
                        .resolve())
                .containsEntry("A", "v/env")
                .containsEntry("B", "v/env!");
    }
}
