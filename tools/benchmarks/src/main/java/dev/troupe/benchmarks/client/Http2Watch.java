package dev.troupe.benchmarks.client;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Records when a watch first shows each of some numbered objects. It resumes if the server ends the watch. */
public final class Http2Watch {
    private static final int TIMEOUT_MINUTES = 10;

    private final Http2Client client;
    private final String path;
    private final String name;
    private final long[] seenNanos;
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> complete = new CompletableFuture<>();
    private String lastEvent;
    private String rest = "";
    private int seen;

    /**
     * @param path of the collection, with a query
     * @param list any list of the collection, after which the watch begins
     * @param prefix the objects' names are this and a number below {@code count}
     */
    public Http2Watch(Http2Client client, String path, String list, String prefix, int count) {
        this.client = client;
        this.path = path;
        this.lastEvent = list;
        this.name = "\"name\":\"" + prefix;
        this.seenNanos = new long[count];
    }

    /** Returns when the server has accepted the watch. */
    public void open() throws IOException, InterruptedException {
        client.execute(this::connect);
        await(CompletableFuture.anyOf(opened, complete));
    }

    /** Waits for all objects; returns when each was seen, by {@link System#nanoTime}. */
    public long[] times() throws IOException, InterruptedException {
        await(complete);
        return seenNanos;
    }

    private void await(CompletableFuture<?> step) throws IOException, InterruptedException {
        try {
            step.get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the watch has shown " + seen + " of " + seenNanos.length + " objects: " + e, e);
        }
    }

    private void connect() {
        rest = "";
        client.send(
                        0,
                        new Http2Client.Call(
                                HttpMethod.GET, path + "&resourceVersion=" + ApiClient.revision(lastEvent), ""))
                .compose(response -> {
                    opened.complete(null);
                    return response.handler(chunk -> read(response, chunk))
                            .exceptionHandler(complete::completeExceptionally)
                            .end();
                })
                .map(ended -> {
                    if (!complete.isDone()) {
                        connect();
                    }
                    return true;
                })
                .onFailure(complete::completeExceptionally);
    }

    private void read(HttpClientResponse response, Buffer chunk) {
        String text = rest + chunk.toString(StandardCharsets.ISO_8859_1);
        int begin = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', begin)) {
            event(text.substring(begin, end));
            begin = end + 1;
        }
        rest = text.substring(begin);
        if (seen == seenNanos.length && complete.complete(null)) {
            response.request().reset();
        }
    }

    private void event(String line) {
        lastEvent = line;
        int at = line.indexOf(name);
        if (at >= 0) {
            int digits = at + name.length();
            int number = Integer.parseInt(line.substring(digits, line.indexOf('"', digits)));
            if (seenNanos[number] == 0) {
                seenNanos[number] = System.nanoTime();
                seen++;
            }
        }
    }
}
