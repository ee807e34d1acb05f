package dev.troupe.node.server;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.httpserver.Answer;
import dev.troupe.httpserver.HealthMetrics;
import dev.troupe.httpserver.MetricsAnswer;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.kubeletapi.LogSearches;
import dev.troupe.kubeletapi.NodeTrust;
import dev.troupe.kubeletapi.NodeUris;
import dev.troupe.kubeletapi.UsageSummary;
import dev.troupe.kubeletapi.UsageUris;
import dev.troupe.kubeletapi.stream.PodStreams;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.metrics.RecentRequests;
import dev.troupe.protocol.node.NodeAccess;
import io.vertx.core.http.HttpMethod;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The paths of a kubelet that only read: health, settings, pods, usage, metrics and the node's log files. */
final class KubeletPages {
    private static final int OK = 200;

    private final NodeTrust link;
    private final NodeAccess local;
    private final KubeletPods pods;
    private final InstantSource clock;

    KubeletPages(NodeTrust link, NodeAccess local, ChangeFeed feed, InstantSource clock) {
        this.link = link;
        this.local = local;
        this.pods = new KubeletPods(link.name(), feed);
        this.clock = clock;
    }

    /** Responds if the path is one of these; returns whether it is. */
    boolean serve(List<String> path, RequestContext requestContext) {
        if (!path.isEmpty() && path.getFirst().equals("logs")) {
            KubeletLogFiles.serve(local, path.subList(1, path.size()), requestContext);
            return true;
        }
        // An encoded slash must not lead to a page whose right nobody has checked.
        CompletionStage<Answer> answer = path.stream().anyMatch(part -> part.contains("/"))
                ? null
                : answer(String.join("/", path), requestContext);
        if (answer != null) {
            requestContext.send(answer);
        }
        return answer != null;
    }

    private @Nullable CompletionStage<Answer> answer(String path, RequestContext requestContext) {
        return switch (path) {
            case "healthz", "healthz/ping" -> CompletableFuture.completedFuture(Answer.text(OK, "ok"));
            case "configz" -> local.configuration().thenApply(json -> Answer.json(OK, json));
            case "pods" -> CompletableFuture.supplyAsync(pods::answer);
            case "runningpods" -> local.runningPods().thenApply(json -> Answer.json(OK, json));
            case NodeUris.LAST_LINES ->
                local.lastLines(requestContext.query().text("uid")).thenApply(json -> Answer.json(OK, json));
            case RecentRequests.PATH ->
                RecentRequests.ofNode(requestContext.query().text("namespace"))
                        .thenApply(counts -> Answer.json(OK, Json.toTree(counts)));
            case UsageUris.PATH ->
                local.pastUsage(UsageUris.read(requestContext.query()))
                        .thenApply(table ->
                                new Answer(OK, "application/octet-stream", table.encode(), List.of(), Map.of()));
            case "stats/summary" -> summary(!requestContext.query().flag(UsageSummary.BRIEF));
            case "metrics" ->
                CompletableFuture.supplyAsync(() -> MetricsAnswer.ofAgent(
                        requestContext,
                        CertificateMetrics.of(link.identity().get().certificate(), clock.instant())));
            case "metrics/cadvisor" -> CompletableFuture.supplyAsync(() -> MetricsAnswer.ofContainers(requestContext));
            case "metrics/probes" -> CompletableFuture.supplyAsync(() -> MetricsAnswer.ofProbes(requestContext));
            case "metrics/slis" ->
                CompletableFuture.supplyAsync(() -> MetricsAnswer.of(requestContext, HealthMetrics.ping()));
            case "metrics/resource" -> local.usage().thenApply(usage -> Answer.text(OK, ResourceMetricsText.of(usage)));
            default -> null;
        };
    }

    /** Serves {@link NodePaths#LOGS}. */
    void keptLogs(HttpMethod method, RequestContext requestContext) {
        requestContext.request().resume();
        Query query = requestContext.query();
        if (method == HttpMethod.DELETE) {
            requestContext.send(
                    local.eraseLogs(LogSearches.scope(query)).thenApply(erased -> Answer.text(OK, erased.toString())));
        } else {
            PodStreams.send(local.searchLogs(LogSearches.read(query)), requestContext);
        }
    }

    private CompletionStage<Answer> summary(boolean whole) {
        return local.usage()
                .thenCompose(usage -> local.stats(whole).thenApply(stats -> {
                    ObjectNode summary = UsageSummary.of(usage);
                    stats.ifPresent(more -> SummaryDetails.add(summary, more, whole));
                    return Answer.json(OK, summary);
                }));
    }
}
