package dev.troupe.nodeprocess.logging;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import com.typesafe.config.Config;
import dev.troupe.api.Failures;
import dev.troupe.httpserver.LogLevels;
import java.util.function.Consumer;

/**
 * Configures Logback, which finds this class as a service. A file with the same settings would need an XML parser and some
 * hundred further classes in each JVM.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{28} %msg%n";
    private static final String LEVEL = "troupe.log-level";

    @Override
    public ExecutionStatus configure(LoggerContext loggers) {
        if (System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null
                || ClassLoader.getSystemResource(ClassicConstants.TEST_AUTOCONFIG_FILE) != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        NodeLogEncoder encoder = new NodeLogEncoder();
        encoder.setContext(loggers);
        encoder.setPattern(PATTERN);
        encoder.start();
        ConsoleAppender<ILoggingEvent> out = new ConsoleAppender<>();
        out.setContext(loggers);
        out.setEncoder(encoder);
        out.addFilter(new SimulationFilter());
        out.start();
        new LogLevels(loggers).start(Level.toLevel(System.getProperty(LEVEL), Level.INFO));
        loggers.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(out);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Applies the setting {@code troupe.log-level}. A wrong value does not keep a node from starting. */
    public static void applyLevel(Config config, Consumer<String> warnings) {
        try {
            LogLevels.ofProcess().set(LogLevels.parse(config.getString(LEVEL)));
        } catch (IllegalArgumentException e) {
            warnings.accept(LEVEL + " has no effect: " + Failures.text(e));
        }
    }
}
