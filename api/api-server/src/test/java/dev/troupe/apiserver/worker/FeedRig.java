package dev.troupe.apiserver.worker;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.WorkerFixture;
import dev.troupe.httpserver.Query;
import dev.troupe.node.remote.FeedLine;
import dev.troupe.node.remote.FeedSession;
import dev.troupe.node.remote.RemoteFeed;
import dev.troupe.testkit.InMemoryCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;

/** Both ends of workers' feeds on one thread, with a manual clock and no network. */
final class FeedRig implements FeedLoop {
    final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    final List<Worker> workers = new ArrayList<>();

    /** The writes that a busy event loop has not begun. */
    final List<Runnable> unbegun = new ArrayList<>();

    boolean loopBusy;

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::millis).thenComparingLong(Task::number));
    private final int keptDeletions;
    private NodeFeeds feeds;
    private long millis;
    private long numbers;

    private record Task(long millis, long number, Runnable work) {}

    FeedRig(int keptDeletions) {
        this.keptDeletions = keptDeletions;
        this.feeds = new NodeFeeds(cluster, this, keptDeletions);
    }

    @Override
    public void schedule(long delayMillis, Runnable task) {
        tasks.add(new Task(millis + delayMillis, numbers++, task));
    }

    /** Runs one task that is due; false if there is none. */
    boolean step() {
        if (tasks.isEmpty() || tasks.peek().millis() > millis) {
            return false;
        }
        tasks.remove().work().run();
        return true;
    }

    /** Lets time pass. Then all do their work, except the workers that are stalled. */
    void pass(long passedMillis) {
        millis += passedMillis;
        boolean busy = true;
        while (busy) {
            busy = step();
            for (Worker worker : workers) {
                busy |= !worker.stalled && worker.read();
            }
        }
    }

    /** Another control node, which knows nothing of the workers. */
    void restart() {
        workers.forEach(Worker::disconnect);
        feeds = new NodeFeeds(cluster, this, keptDeletions);
    }

    /** @param resumes false for a worker that sends no parameters, and so gets whole objects */
    Worker connect(String name, boolean resumes) {
        Worker worker = new Worker(name, resumes);
        workers.add(worker);
        worker.connect();
        return worker;
    }

    static ObjectNode pod(String namespace, String name, String node, String secret) {
        ObjectNode pod = WorkerFixture.pod(name, node, secret, "none");
        pod.withObject("/metadata").put("namespace", namespace);
        pod.putObject("status").put("podIP", "10.17.0.2");
        return pod;
    }

    static ObjectNode policy(String namespace, String name) {
        return WorkerFixture.object("NetworkPolicy", namespace, name).put("apiVersion", "networking.k8s.io/v1");
    }

    static ObjectNode slice(String name, int endpoints) {
        ObjectNode slice =
                WorkerFixture.object("EndpointSlice", "default", name).put("apiVersion", "discovery.k8s.io/v1");
        for (int i = 0; i < endpoints; i++) {
            slice.withArray("endpoints").add(Json.read("""
                    {"addresses": ["10.17.0.%d"], "conditions": {"ready": true}, "targetRef": {"kind": "Pod", "name": "wéb},%1$d"}}
                    """.formatted(i)));
        }
        return slice;
    }

    final class Worker {
        final String name;
        final RemoteFeed feed = new RemoteFeed(() -> CompletableFuture.completedFuture(0L));

        /** As {@code TYPE resource/name}, without the heads. */
        final List<String> heard = new ArrayList<>();

        final boolean resumes;
        boolean stalled;
        long bytes;
        private Connection connection = new Connection();

        private Worker(String name, boolean resumes) {
            this.name = name;
            this.resumes = resumes;
        }

        boolean isConnected() {
            return !connection.ended;
        }

        void connect() {
            disconnect();
            connection = new Connection();
            String query = resumes ? connection.session.query(name, true) : "";
            feeds.open(FeedRequest.of(name, Query.parse(query)), connection);
        }

        void disconnect() {
            connection.ended = true;
            feeds.close(name, connection);
        }

        /** Takes one line; false if none has arrived. */
        boolean read() {
            if (connection.ended || connection.lines.isEmpty()) {
                return false;
            }
            String line = connection.lines.removeFirst();
            String text = WorkerFixture.Feed.text(Json.read(line));
            if (!text.equals("HEAD")) {
                heard.add(text);
            }
            try {
                connection.session.take(FeedLine.decode(line));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (connection.lines.isEmpty()) {
                connection.written.run();
            }
            return true;
        }

        private final class Connection implements FeedOutlet {
            private final FeedSession session = new FeedSession(feed, _ -> {});
            private final List<String> lines = new ArrayList<>();
            private Runnable written = () -> {};
            private boolean ended;

            @Override
            public void write(byte[] text, Runnable begun, Runnable done) {
                if (loopBusy) {
                    unbegun.add(begun);
                } else {
                    begun.run();
                }
                bytes += text.length;
                lines.addAll(new String(text, StandardCharsets.UTF_8).lines().toList());
                written = done;
            }

            @Override
            public void end() {
                ended = true;
            }
        }
    }
}
