package dev.troupe.httpserver;

import ch.qos.logback.classic.Level;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.protocol.node.NodePaths;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The paths that change the log level of this process, on the API and on a node's port. */
public final class DebugFlags {

    /** Kubernetes' path: PUT takes a verbosity. */
    private static final String VERBOSITY_PATH = "/debug/flags/v";

    private static final Logger LOG = LoggerFactory.getLogger(DebugFlags.class);
    private static final List<String> PATHS = List.of(VERBOSITY_PATH, NodePaths.LOG_LEVEL);
    private static final int MAX_BODY_BYTES = 512;
    private static final int DEBUG_VERBOSITY = 4;
    private static final int TRACE_VERBOSITY = 6;

    private DebugFlags() {}

    public static boolean covers(String path) {
        return PATHS.contains(path);
    }

    /** Answers an authorized request for one of the paths. Call this on the event loop of its connection. */
    public static void serve(String path, RequestContext requestContext) {
        HttpMethod method = requestContext.request().method();
        boolean isVerbosity = path.equals(VERBOSITY_PATH);
        if (method == HttpMethod.PUT) {
            Function<String, Answer> setter = isVerbosity ? DebugFlags::setVerbosity : DebugFlags::setLevel;
            requestContext.send(RequestBody.read(requestContext.request(), MAX_BODY_BYTES, requestContext.turn())
                    .thenApply(body -> setter.apply(new String(body, StandardCharsets.UTF_8).strip())));
            requestContext.request().resume();
        } else if (method == HttpMethod.GET && !isVerbosity) {
            requestContext.send(levels());
        } else {
            requestContext.send(Answer.text(406, "unsupported http method\n"));
        }
    }

    private static Answer setVerbosity(String body) {
        if (!body.matches("\\d{1,9}")) {
            return Answer.text(400, "the verbosity must be a whole number from 0\n");
        }
        int verbosity = Integer.parseInt(body);
        Level level =
                verbosity >= TRACE_VERBOSITY ? Level.TRACE : verbosity >= DEBUG_VERBOSITY ? Level.DEBUG : Level.INFO;
        LogLevels.ofProcess().set(level);
        LOG.info("changed the log level: {}", level);
        return Answer.text(200, "successfully set klog.logging.verbosity to " + body + "\n");
    }

    private static Answer setLevel(String body) {
        int equals = body.indexOf('=');
        try {
            if (equals < 0) {
                LogLevels.ofProcess().set(LogLevels.parse(body));
            } else {
                LogLevels.ofProcess().set(body.substring(0, equals), body.substring(equals + 1));
            }
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(Failures.text(e));
        }
        LOG.info("changed the log level: {}", body);
        return levels();
    }

    private static Answer levels() {
        LogLevels levels = LogLevels.ofProcess();
        ObjectNode answer = Json.object().put("level", levels.level().toString());
        ObjectNode loggers = answer.putObject("loggers");
        levels.overrides().forEach((name, level) -> loggers.put(name, level.toString()));
        return Answer.json(200, answer);
    }
}
