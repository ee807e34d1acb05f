package dev.troupe.httpserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogLevelsTest {
    private static final String LOOP = "dev.troupe.controller.ReconcileLoop";

    private final LoggerContext loggers = new LoggerContext();
    private final LogLevels levels = new LogLevels(loggers);

    LogLevelsTest() {
        levels.start(Level.INFO);
        loggers.getLogger(LOOP);
    }

    private Level of(String logger) {
        return loggers.getLogger(logger).getEffectiveLevel();
    }

    @Test
    void librariesNeverGoBelowInfo() {
        levels.set(Level.TRACE);

        assertThat(of(LOOP)).isEqualTo(Level.TRACE);
        assertThat(of("io.netty.handler.codec.http2.Http2FrameLogger")).isEqualTo(Level.WARN);
        assertThat(of("org.postgresql.core.v3.QueryExecutorImpl")).isEqualTo(Level.INFO);
        for (String library : List.of(
                "io.netty",
                "io",
                "io.grpc",
                "org.postgresql",
                "org.apache.pekko",
                "dev",
                "dev.troupe.resource.ObjectEntity")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> levels.set(library, "debug"))
                    .withMessageContaining("libraries print secrets");
        }
        assertThat(levels.overrides()).isEmpty();
    }

    @Test
    void aPackageCanBeNamedBeforeItHasLogged() {
        levels.set("dev.troupe.scheduler", "warn");

        assertThat(levels.overrides()).isEqualTo(Map.of("dev.troupe.scheduler", Level.WARN));
        assertThat(of("dev.troupe.scheduler.Scheduler")).isEqualTo(Level.WARN);
    }

    @Test
    void aLoggerKeepsItsLevelUntilItIsReset() {
        for (String name : List.of(LOOP, "ReconcileLoop", "d.t.c.ReconcileLoop")) {
            levels.set(name, "debug");
            levels.set(Level.WARN);
            assertThat(levels.overrides()).isEqualTo(Map.of(LOOP, Level.DEBUG));

            levels.set(name, "default");
            assertThat(of(LOOP)).isEqualTo(Level.WARN);
        }
        levels.set("org.apache.pekko", "INFO");
        levels.set("org.apache.pekko", "default");
        levels.set("root", "INFO");
        assertThat(of("org.apache.pekko")).isEqualTo(Level.WARN);
        assertThat(levels.level()).isEqualTo(Level.INFO);
    }

    @Test
    void refusesUnknownLevelsAndLoggers() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> levels.set(LOOP, "loud"))
                .withMessage("\"loud\" is no log level; use one of [OFF, ERROR, WARN, INFO, DEBUG, TRACE]");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> levels.set("Nobody", "DEBUG"))
                .withMessage("this node has no logger Nobody");
    }
}
