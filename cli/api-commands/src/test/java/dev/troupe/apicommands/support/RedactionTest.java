package dev.troupe.apicommands.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Json;
import org.junit.jupiter.api.Test;

class RedactionTest {
    @Test
    void aPodTemplateKeepsItsShapeAndLosesItsValues() {
        JsonNode deployment = Redaction.ofObject(Json.read("""
            {"metadata": {"name": "web", "annotations": {"last-applied": "hunter2", "troupe.dev/exclusive": "true"}},
             "spec": {"template": {"spec": {"initContainers": [{"image": "web:1", "args": ["--password=hunter2"],
               "env": [{"name": "PASSWORD", "value": "hunter2"}],
               "livenessProbe": {"exec": {"command": ["check", "hunter2"]}},
               "readinessProbe": {"httpGet": {"httpHeaders": [{"name": "Authorization", "value": "hunter2"}]}}}]}}}}"""));

        assertThat(deployment.toString()).doesNotContain("hunter2").contains("web:1", "PASSWORD", "exclusive\":\"true");
    }

    @Test
    void settingsLosePasswordsAlsoInUrls() {
        assertThat(Redaction.ofSettings(ConfigFactory.parseString("""
                    troupe.persistence { password = hunter2, database = "jdbc:postgresql://db/t?password=hunter2" }
                    troupe.tracing.endpoint = "https://me:hunter2@collector/"
                    troupe.node.max-pods = 200"""))).isEqualTo("""
                    troupe.node.max-pods = 200
                    troupe.persistence.database = "jdbc:postgresql://db/t"
                    troupe.persistence.password = REDACTED
                    troupe.tracing.endpoint = "https://collector/"
                    """);
    }
}
