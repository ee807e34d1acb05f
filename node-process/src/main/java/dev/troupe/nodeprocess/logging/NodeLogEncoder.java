package dev.troupe.nodeprocess.logging;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import com.typesafe.config.Config;
import dev.troupe.host.terminal.TerminalText;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes lines of text with the pattern of {@link LogSetup}, or of JSON once a node is configured for it. */
public final class NodeLogEncoder extends PatternLayoutEncoder {
    /** Netty quotes what a client sends to a TLS port without TLS, and that can be a request with a token. */
    private static final Pattern QUOTED_REQUEST = Pattern.compile("(not an SSL/TLS record): \\p{XDigit}+");

    private static volatile @Nullable JsonLines json;

    /**
     * Applies the setting {@code troupe.log-format}.
     *
     * @throws IllegalArgumentException if there is no such format
     */
    public static void configure(Config config) {
        json = isJson(config) ? new JsonLines(config.getString("troupe.node.name")) : null;
    }

    /** @throws IllegalArgumentException if there is no such format */
    public static boolean isJson(Config config) {
        return switch (config.getString("troupe.log-format")) {
            case "text" -> false;
            case "json" -> true;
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
        return QUOTED_REQUEST.matcher(text).replaceAll("$1").getBytes(StandardCharsets.UTF_8);
    }
}
