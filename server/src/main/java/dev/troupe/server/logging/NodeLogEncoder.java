package dev.troupe.server.logging;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import com.typesafe.config.Config;
import dev.troupe.host.terminal.TerminalText;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes lines of text with the pattern of {@link LogSetup}, or of JSON once a node is configured for it. */
public final class NodeLogEncoder extends PatternLayoutEncoder {
    private static volatile @Nullable JsonLines json;

    /**
     * Applies the setting {@code troupe.log-format}.
     *
     * @throws IllegalArgumentException if there is no such format
     */
    public static void configure(Config config) {
        json = switch (config.getString("troupe.log-format")) {
            case "text" -> null;
            case "json" -> new JsonLines(config.getString("troupe.node.name"));
            case String other ->
                throw new IllegalArgumentException("troupe.log-format must be text or json, not \"" + other + "\"");
        };
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        JsonLines lines = json;
        String text = lines == null
                ? TerminalText.message(getLayout().doLayout(event))
                : TerminalText.lines(new String(lines.encode(event), StandardCharsets.UTF_8));
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
