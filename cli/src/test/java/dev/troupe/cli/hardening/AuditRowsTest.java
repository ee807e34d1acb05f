package dev.troupe.cli.hardening;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.apiserver.audit.AuditSettings;
import dev.troupe.cli.hardening.Finding.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AuditRowsTest {
    @TempDir
    private Path directory;

    private Config config(String policy) throws IOException {
        Path file = directory.resolve("policy.yaml");
        Files.writeString(file, policy);
        return ConfigFactory.defaultReference()
                .withValue("troupe.api.audit.policy-file", ConfigValueFactory.fromAnyRef(file.toString()));
    }

    private Finding coverage(String rules) throws IOException {
        return AuditRows.coverage(
                AuditSettings.from(config("apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n" + rules)));
    }

    @Test
    void theExampleInTheManualPasses() throws IOException {
        Matcher example = Pattern.compile("```yaml\n(apiVersion: audit.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../docs/operations/security.md")));
        assertThat(example.find()).isTrue();
        Config config = config(example.group(1));
        assertThat(AuditRows.check(config, AuditRows::coverage).state()).isEqualTo(State.PASSED);
        assertThat(AuditRows.check(ConfigFactory.defaultReference(), AuditRows::coverage)
                        .state())
                .isEqualTo(State.FAILED);
    }

    @Test
    void gapsAreNamed() throws IOException {
        assertThat(coverage("- {level: None, resources: [{resources: [pods/exec]}]}\n- {level: Request}"))
                .isEqualTo(Finding.failed("the content of secrets is logged; the content of configmaps is logged;"
                        + " the content of tokenreviews is logged; create pods/exec is not logged"));
        assertThat(coverage("- {level: Metadata, verb: [get]}").reason())
                .contains("policy.yaml is invalid: rules[0].verb: unknown field");
    }
}
