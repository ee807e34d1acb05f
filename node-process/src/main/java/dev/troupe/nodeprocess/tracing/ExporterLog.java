package dev.troupe.nodeprocess.tracing;

import dev.troupe.api.Failures;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.slf4j.LoggerFactory;

/** Writes OpenTelemetry's warnings to the node's log, in its format. */
final class ExporterLog extends Handler {
    private static final org.slf4j.Logger LOG = LoggerFactory.getLogger(OtlpTracer.class);

    /** The JVM forgets loggers without a reference, and their handlers. */
    private static final Logger LIBRARY = Logger.getLogger("io.opentelemetry");

    private ExporterLog() {}

    static void install() {
        if (LIBRARY.getUseParentHandlers()) {
            LIBRARY.setUseParentHandlers(false);
            LIBRARY.addHandler(new ExporterLog());
        }
    }

    @Override
    public void publish(LogRecord message) {
        if (message.getLevel().intValue() >= Level.WARNING.intValue()) {
            Throwable cause = message.getThrown();
            LOG.warn("traces: {} {}", message.getMessage(), cause == null ? "" : Failures.text(cause));
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
