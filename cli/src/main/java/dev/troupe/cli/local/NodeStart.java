package dev.troupe.cli.local;

import dev.troupe.api.Failures;
import dev.troupe.cli.local.ClusterState.NodeState;
import dev.troupe.client.access.ClusterDirectory;
import dev.troupe.host.process.ElasticDeadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Waits for a starting node, and reports its log messages if the start takes long. */
final class NodeStart {
    private static final int PATIENT_LOOKS = 3;
    private static final Duration SILENCE = Duration.ofSeconds(120);

    private final ClusterDirectory directory;
    private final NodeProcess process;
    private final NodeState node;
    private final Consumer<String> say;
    private final StartNews news;

    NodeStart(ClusterDirectory directory, NodeProcess process, NodeState node, Consumer<String> say) {
        this.directory = directory;
        this.process = process;
        this.node = node;
        this.say = say;
        this.news = new StartNews(directory.log(node.name()));
    }

    /**
     * Returns when the node is Ready.
     *
     * @throws IllegalStateException if it ends, or is not Ready and logs nothing for two minutes, or longer on a busy machine
     */
    void await() {
        ElasticDeadline deadline = ElasticDeadline.after(SILENCE);
        Path folder = directory.node(node.name());
        try (WatchService watch = folder.getFileSystem().newWatchService()) {
            folder.register(watch, StandardWatchEventKinds.ENTRY_CREATE);
            int missed = 0;
            while (!process.isReady()) {
                for (String line : news.read()) {
                    say.accept(node.name() + ": " + line);
                    deadline = ElasticDeadline.after(SILENCE);
                }
                // A process cannot be recognised in the moment in which it becomes another program.
                missed = process.isAttended() ? 0 : missed + 1;
                if (missed > PATIENT_LOOKS) {
                    throw new IllegalStateException(
                            node.name() + " ended while starting; its log says:\n" + lastLines());
                }
                if (deadline.hasPassed()) {
                    throw new IllegalStateException(node.name() + " was not Ready within " + SILENCE.toSeconds()
                            + " s; its log says:\n" + lastLines());
                }
                WatchKey key = watch.poll(200, TimeUnit.MILLISECONDS);
                if (key != null) {
                    key.pollEvents();
                    key.reset();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + node.name() + " starts", e);
        }
    }

    private String lastLines() {
        try {
            List<String> lines = Files.readAllLines(directory.log(node.name()));
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 20), lines.size()));
        } catch (IOException e) {
            return "(no log: " + Failures.text(e) + ")";
        }
    }
}
