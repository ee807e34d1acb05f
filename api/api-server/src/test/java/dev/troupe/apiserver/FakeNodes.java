package dev.troupe.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.protocol.metrics.NodeUsage;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.node.NodeAccess;
import dev.troupe.protocol.node.RuntimeStream;
import dev.troupe.protocol.node.StreamCheck;
import dev.troupe.protocol.usage.UsageQuery;
import dev.troupe.protocol.usage.UsageTable;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node whose streams and logs the test provides. */
public final class FakeNodes implements NodeAccess {
    public volatile @Nullable URI stream;
    public volatile StreamCheck check = StreamCheck.NONE;
    public volatile Flow.@Nullable Publisher<ByteBuffer> log;
    /** If set, returned instead of streams and logs. */
    public volatile @Nullable ApiException refusal;

    public volatile @Nullable StreamRequest lastStream;
    public volatile @Nullable LogRequest lastLog;

    public volatile @Nullable NodeUsage usage;

    /** What the node has recorded, as in its files. */
    public volatile byte[] frames = {};

    @Override
    public CompletionStage<UsageTable> pastUsage(UsageQuery query) {
        UsageTable table = new UsageTable();
        try {
            table.read(new ByteArrayInputStream(frames), query);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return CompletableFuture.completedFuture(table);
    }

    public volatile @Nullable Supplier<Flow.Publisher<ByteBuffer>> found;
    public volatile @Nullable LogSearch lastSearch;
    public volatile LogSearch.@Nullable Scope lastErased;

    @Override
    public CompletionStage<Flow.Publisher<ByteBuffer>> searchLogs(LogSearch search) {
        lastSearch = search;
        Supplier<Flow.Publisher<ByteBuffer>> lines = found;
        return lines == null ? NodeAccess.super.searchLogs(search) : CompletableFuture.completedFuture(lines.get());
    }

    @Override
    public CompletionStage<Integer> eraseLogs(LogSearch.Scope scope) {
        lastErased = scope;
        return CompletableFuture.completedFuture(1);
    }

    /** One line that names the pod. */
    @Override
    public CompletionStage<JsonNode> lastLines(String uid) {
        return CompletableFuture.completedFuture(
                Json.read("[{\"container\":\"c\",\"attempt\":0,\"lines\":[\"last words of " + uid + "\"]}]"));
    }

    @Override
    public CompletionStage<NodeUsage> usage() {
        NodeUsage measured = usage;
        return measured == null ? NodeAccess.super.usage() : CompletableFuture.completedFuture(measured);
    }

    @Override
    public CompletionStage<RuntimeStream> stream(StreamRequest request) {
        lastStream = request;
        URI target = stream;
        ApiException refused = refusal;
        return target == null || refused != null
                ? CompletableFuture.failedFuture(refused != null ? refused : ApiException.notFound(request.pod()))
                : CompletableFuture.completedFuture(new RuntimeStream(target, check));
    }

    @Override
    public CompletionStage<Flow.Publisher<ByteBuffer>> logs(LogRequest request) {
        lastLog = request;
        Flow.Publisher<ByteBuffer> publisher = log;
        ApiException refused = refusal;
        return publisher == null || refused != null
                ? CompletableFuture.failedFuture(refused != null ? refused : ApiException.notFound(request.pod()))
                : CompletableFuture.completedFuture(publisher);
    }
}
