package dev.troupe.benchmarks.client;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Hands the events of a watch to a reader, unparsed and on the client's thread. It resumes if the server ends the watch. */
public final class WatchLines {
    private final Http2Client client;
    private final String path;
    private final Consumer<String> reader;
    private final Consumer<Throwable> failed;
    private String lastEvent;
    private String rest = "";
    private volatile boolean stopped;

    /**
     * Starts the watch.
     *
     * @param list any list of the collection, after which the watch begins
     * @param failed called if events may have been missed
     */
    public static WatchLines open(
            Http2Client client, String collection, String list, Consumer<String> reader, Consumer<Throwable> failed) {
        WatchLines watch = new WatchLines(client, collection, list, reader, failed);
        client.execute(watch::connect);
        return watch;
    }

    private WatchLines(
            Http2Client client, String collection, String list, Consumer<String> reader, Consumer<Throwable> failed) {
        this.client = client;
        this.path = collection + "?watch=1&resourceVersion=";
        this.lastEvent = list;
        this.reader = reader;
        this.failed = failed;
    }

    /** Whether an event says that its object is gone. */
    public static boolean isDeletion(String line) {
        return line.startsWith("{\"type\":\"DELETED\"");
    }

    /** Stops resuming. The watch ends with its client. */
    public void stop() {
        stopped = true;
    }

    private void connect() {
        if (stopped) {
            return;
        }
        rest = "";
        client.sendPatiently(0, new Http2Client.Call(HttpMethod.GET, path + ApiClient.revision(lastEvent), ""))
                .compose(response -> response.handler(this::read)
                        // The future of the end reports it.
                        .exceptionHandler(reported -> {})
                        .end())
                .onComplete(ended -> connect(), failure -> {
                    if (failure instanceof HttpClosedException) {
                        connect();
                    } else {
                        failed.accept(failure);
                    }
                });
    }

    private void read(Buffer chunk) {
        String text = rest + chunk.toString(StandardCharsets.ISO_8859_1);
        int begin = 0;
        for (int end = text.indexOf('\n', rest.length()); end >= 0; end = text.indexOf('\n', begin)) {
            event(text.substring(begin, end));
            begin = end + 1;
        }
        rest = text.substring(begin);
    }

    private void event(String line) {
        if (!line.startsWith("{\"type\":\"") || line.startsWith("{\"type\":\"ERROR\"")) {
            stop();
            failed.accept(new IOException("the watch has failed: " + line));
            return;
        }
        lastEvent = line;
        try {
            reader.accept(line);
        } catch (RuntimeException e) {
            failed.accept(e);
        }
    }
}
