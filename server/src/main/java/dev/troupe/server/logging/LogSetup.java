package dev.troupe.server.logging;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.util.List;

/**
 * Configures Logback, which finds this class as a service. A file with the same settings would need an XML parser and some
 * hundred further classes in each JVM.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static final String PATTERN = "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{28} %msg%n";
    private static final List<String> LIBRARIES =
            List.of("org.apache.pekko", "org.flywaydb", "io.netty", "io.vertx", "io.grpc", "slick");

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
        out.start();
        LIBRARIES.forEach(library -> loggers.getLogger(library).setLevel(Level.WARN));
        // Pekko would log each message that a full stash drops. EntityFailures counts them.
        loggers.getLogger("dev.troupe.resource.ObjectEntity").setLevel(Level.ERROR);
        loggers.getLogger("com.zaxxer.hikari").setLevel(Level.ERROR);
        Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(System.getProperty("troupe.log-level", "INFO")));
        root.addAppender(out);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }
}
