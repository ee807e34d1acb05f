package dev.troupe.nodeprocess.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeLogEncoderTest {
    private final LoggerContext context = new LoggerContext();
    private final Logger logger = context.getLogger("dev.troupe.Example");
    private final ListAppender<ILoggingEvent> events = new ListAppender<>();
    private final NodeLogEncoder encoder = new NodeLogEncoder();

    NodeLogEncoderTest() {
        events.start();
        logger.addAppender(events);
        encoder.setContext(context);
        encoder.setPattern("%level %msg%n");
        encoder.start();
    }

    private static void configure(String format) {
        Config settings = ConfigFactory.parseString("troupe.log-format = " + format + ", troupe.node.name = node-1");
        NodeLogEncoder.configure(settings);
    }

    @AfterEach
    void useText() {
        configure("text");
    }

    private String latest() {
        return new String(encoder.encode(events.list.getLast()), StandardCharsets.UTF_8);
    }

    @Test
    void linesAreTextUnlessConfigured() {
        logger.info("hello");
        assertThat(latest()).isEqualTo("INFO hello\n");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> configure("xml"))
                .withMessage("troupe.log-format must be text or json, not \"xml\"");
    }

    @Test
    void leavesOutWhatAClientHasSentWithoutTls() {
        String request = HexFormat.of().formatHex("Authorization: Bearer x".getBytes(StandardCharsets.UTF_8));
        logger.debug("connection failed", new IllegalStateException("not an SSL/TLS record: " + request));
        for (String format : List.of("text", "json")) {
            configure(format);
            assertThat(latest()).contains("not an SSL/TLS record").doesNotContain(request);
        }
    }

    @Test
    void jsonNamesTheNodeTheObjectAndTheRequest() {
        configure("json");
        logger.atWarn()
                .addKeyValue("requestId", "a\"b")
                .setCause(new IllegalStateException("why"))
                .log("{} of {} failed\nbadly", "start", new ResourceKey("pods", "default", "web"));
        String line = latest();
        assertThat(line).endsWith("}\n").containsOnlyOnce("\n");
        JsonNode json = Json.read(line);
        assertThat(json.path("level").asText()).isEqualTo(Level.WARN.toString());
        assertThat(json.path("logger").asText()).isEqualTo("dev.troupe.Example");
        assertThat(json.path("node").asText()).isEqualTo("node-1");
        assertThat(json.path("message").asText()).isEqualTo("start of pods/default/web failed\nbadly");
        assertThat(json.path("object").asText()).isEqualTo("pods/default/web");
        assertThat(json.path("requestId").asText()).isEqualTo("a\"b");
        assertThat(json.path("error").asText()).startsWith("java.lang.IllegalStateException: why");
        assertThat(json.path("time").asText()).matches("\\d{4}-.*T.*Z");
    }

    @Test
    void jsonNamesTheObjectAsTheAuditLogDoes() {
        configure("json");
        logger.info("{} changed", new ResourceKey("pods", "default", "web"));
        assertThat(Json.read(latest()).path("objectRef"))
                .isEqualTo(Json.read("{\"resource\":\"pods\",\"namespace\":\"default\",\"name\":\"web\"}"));
        logger.atInfo()
                .addKeyValue("requestId", (Object) null)
                .log("{} changed", new ResourceKey("clusterroles.rbac.authorization.k8s.io", "", "view"));
        JsonNode line = Json.read(latest());
        assertThat(line.path("objectRef"))
                .isEqualTo(
                        Json.read(
                                "{\"resource\":\"clusterroles\",\"name\":\"view\",\"apiGroup\":\"rbac.authorization.k8s.io\"}"));
        assertThat(line.has("requestId")).as("a request without an id").isFalse();
    }
}
