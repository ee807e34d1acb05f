package dev.troupe.node.server;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.httpserver.Answer;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.node.upgrade.NodeUpgrades;
import dev.troupe.protocol.node.UpgradeRequest;
import dev.troupe.protocol.node.UpgradeStatus;
import dev.troupe.protocol.object.UserInfo;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.file.OpenOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The paths of {@code troupe upgrade apply} and {@code rollback}. Each answers with an {@link UpgradeStatus}. */
final class UpgradeRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeRoutes.class);
    private static final int OK = 200;

    private final Vertx vertx;
    private final NodeUpgrades upgrades;

    private interface Step {
        void run() throws IOException;
    }

    UpgradeRoutes(Vertx vertx, NodeUpgrades upgrades) {
        this.vertx = vertx;
        this.upgrades = upgrades;
    }

    static boolean covers(String path) {
        return path.equals(UpgradeStatus.PATH) || path.startsWith(UpgradeStatus.PATH + '/');
    }

    void handle(String path, UserInfo administrator, RequestContext requestContext) {
        HttpServerRequest request = requestContext.request();
        Query query = requestContext.query();
        String route = request.method().name() + ' ' + path.substring(UpgradeStatus.PATH.length());
        Future<?> done = switch (route) {
            case "GET " -> withoutBody(request, () -> {});
            case "POST /install" -> install(request, upgradeOf(query, false, administrator));
            case "POST /rollback" -> {
                UpgradeRequest upgrade = upgradeOf(query, true, administrator);
                yield withoutBody(request, () -> upgrades.rollBack(upgrade));
            }
            case "POST /proceed" -> withoutBody(request, () -> upgrades.proceed(query.text("id")));
            case "POST /cancel" -> withoutBody(request, () -> upgrades.cancel(query.text("id")));
            default -> throw ApiException.noSuchPath();
        };
        done.compose(_ -> blocking(upgrades::status)).onComplete(status -> {
            if (status.succeeded()) {
                requestContext.send(Answer.json(OK, Json.toTree(status.result())));
            } else if (status.cause() instanceof ApiException refusal) {
                requestContext.fail(refusal);
            } else {
                LOG.warn("{} failed: {}", path, Failures.text(status.cause()));
                requestContext.fail(ApiException.internal(Failures.text(status.cause())));
            }
        });
    }

    private static UpgradeRequest upgradeOf(Query query, boolean rollback, UserInfo administrator) {
        try {
            UpgradeRequest upgrade = new UpgradeRequest(
                    query.text("sha256"),
                    rollback,
                    query.flag("containerd"),
                    Objects.requireNonNullElse(query.number("timeoutSeconds"), 0L));
            LOG.info(
                    "{} asks this node to {} the package with the digest {}",
                    administrator.user(),
                    rollback ? "leave" : "install",
                    upgrade.sha256());
            return upgrade;
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(Failures.text(e));
        }
    }

    private Future<?> install(HttpServerRequest request, UpgradeRequest upgrade) {
        String length = request.getHeader("Content-Length");
        if (length == null) {
            throw ApiException.badRequest("a package needs a Content-Length");
        }
        return blocking(() -> upgrades.inbox(Long.parseLong(length)))
                .compose(file -> vertx.fileSystem()
                        .open(file.toString(), new OpenOptions().setWrite(true))
                        .compose(request::pipeTo)
                        .compose(_ -> run(() -> upgrades.install(upgrade, file)))
                        .eventually(() -> blocking(() -> Files.deleteIfExists(file))));
    }

    private Future<?> withoutBody(HttpServerRequest request, Step step) {
        request.resume();
        return run(step);
    }

    private Future<Boolean> run(Step step) {
        return blocking(() -> {
            step.run();
            return true;
        });
    }

    private <T> Future<T> blocking(Callable<T> work) {
        return vertx.executeBlocking(work, false);
    }
}
