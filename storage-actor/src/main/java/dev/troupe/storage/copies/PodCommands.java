package dev.troupe.storage.copies;

import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ContainerView;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.storage.adapter.CopyPrograms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Runs the commands that pods want before and after a snapshot of one of their volumes. */
public final class PodCommands {
    private static final String BEFORE = "local.troupe.dev/before-snapshot";
    private static final String AFTER = "local.troupe.dev/after-snapshot";
    private static final String CONTAINER = "local.troupe.dev/snapshot-container";
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** The container runtime. */
    public interface Containers {
        /** Completes with why the command has failed, or empty. Does nothing if the container does not run. */
        CompletionStage<String> run(String podUid, String container, List<String> command, Duration limit);
    }

    private final String node;
    private final ChangeFeed feed;
    private final Containers containers;
    private final Set<String> reserved = new HashSet<>();

    public PodCommands(String node, ChangeFeed feed, Containers containers) {
        this.node = node;
        this.feed = feed;
        this.containers = containers;
    }

    /** Waits until no other copy is at work on one of these pods: the end of one would resume the pod during the other. */
    CopyPrograms.Hold reserve(Set<String> podUids) throws IOException {
        synchronized (reserved) {
            try {
                while (!Collections.disjoint(reserved, podUids)) {
                    reserved.wait();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while another volume of the pod was being copied", e);
            }
            reserved.addAll(podUids);
        }
        return () -> {
            synchronized (reserved) {
                reserved.removeAll(podUids);
                reserved.notifyAll();
            }
        };
    }

    /** Runs the first commands. The second ones run when the result is closed, or at once if one of the first has failed. */
    CopyPrograms.Hold begin(Set<String> podUids) throws IOException {
        List<StoredObject> pods = feed.list(FeedFilter.of(Resources.PODS).onNode(node)).objects().stream()
                .filter(pod -> podUids.contains(pod.header().uid()))
                .toList();
        List<String> failures = run(pods, BEFORE);
        CopyPrograms.Hold end = () -> {
            failures.addAll(run(pods, AFTER));
            if (!failures.isEmpty()) {
                throw new IOException(String.join("; ", failures));
            }
        };
        if (!failures.isEmpty()) {
            end.close();
        }
        return end;
    }

    private List<String> run(List<StoredObject> pods, String annotation) {
        List<String> failures = new ArrayList<>();
        for (StoredObject pod : pods) {
            String text = pod.metadata().annotation(annotation);
            if (text.isBlank()) {
                continue;
            }
            List<String> names = pod.asPod().spec().containers().stream()
                    .map(ContainerView::name)
                    .toList();
            String container = pod.metadata().annotations().getOrDefault(CONTAINER, names.getFirst());
            String failure = names.contains(container)
                    ? containers
                            .run(pod.header().uid(), container, command(text), LIMIT)
                            .exceptionally(Failures::text)
                            .toCompletableFuture()
                            .join()
                    : "it has no container " + container;
            if (!failure.isEmpty()) {
                failures.add(
                        "the command " + annotation + " of the pod " + pod.key().name() + " has failed: " + failure);
            }
        }
        return failures;
    }

    /** A shell's command may begin with a bracket too. */
    private static List<String> command(String text) {
        try {
            if (text.strip().startsWith("[") && text.strip().endsWith("]")) {
                return Json.texts(Json.read(text));
            }
        } catch (UncheckedIOException noJson) {
            // The shell gets it.
        }
        return List.of("sh", "-c", text);
    }
}
