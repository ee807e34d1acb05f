package dev.troupe.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.node.disk.DiskSpace;
import dev.troupe.node.disk.FileSystems;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.eviction.DiskPressure;
import dev.troupe.node.plan.eviction.EvictionRanking;
import dev.troupe.node.plan.eviction.StorageSettings;
import dev.troupe.node.plan.image.ImageCollection;
import dev.troupe.node.plan.image.ImageGarbage;
import dev.troupe.node.plan.image.ImagesInUse;
import dev.troupe.node.plan.node.NodeFacts;
import dev.troupe.node.pod.PulledImages;
import dev.troupe.node.port.ContainerFilter;
import dev.troupe.node.port.ContainerSummary;
import dev.troupe.node.port.ImageFacts;
import dev.troupe.node.port.ImageFileSystem;
import dev.troupe.protocol.feed.Extracts;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.time.BackOff;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Checks the node's disks and removes unused images before the disks are full. It removes one image at a time and
 * checks again, because a pod that needs the next image may have arrived.
 */
final class Housekeeping extends AbstractBehavior<Housekeeping.Command> {
    /** The same interval as a kubelet. */
    private static final Duration REGULARLY = Duration.ofMinutes(5);

    /** A deletion that hangs must not let the disk run full. */
    private static final Duration RECLAIM_TIMEOUT = Duration.ofMinutes(2);

    private final NodeAgent.Parts parts;
    private final Machine machine;
    private final StorageSettings settings;
    private final TimerScheduler<Command> timers;
    private final Extracts<List<String>> imagesOfPods;
    private ImageGarbage garbage;
    private DiskPressure pressure = DiskPressure.NONE;
    private @Nullable ImageCollection collection;
    private Instant nextRegular;
    private int failures;
    private CompletableFuture<Boolean> reclaiming = CompletableFuture.completedFuture(false);

    /** Whether Troupe's own data has given way for this measurement, as far as it can. */
    private boolean hasReclaimed;

    private boolean awaitsReclaim;

    /** Messages of this actor. */
    sealed interface Command {}

    private record Look() implements Command {}

    private record Seen(ImageFileSystem files, List<ImageFacts> images, List<ContainerSummary> containers)
            implements Command {}

    private record Reclaimed(boolean hasHelped, @Nullable Throwable failure) implements Command {}

    private record NotSeen(Throwable why) implements Command {}

    private record Removed(ImageFacts image, @Nullable Throwable failure) implements Command {}

    /** @param machine receives the storage facts for the Node object */
    static Behavior<Command> create(NodeAgent.Parts parts, Machine machine) {
        Behavior<Command> behavior = Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new Housekeeping(context, timers, parts, machine)));
        return Behaviors.supervise(behavior).onFailure(BackOff.HOST.restart());
    }

    private Housekeeping(
            ActorContext<Command> context, TimerScheduler<Command> timers, NodeAgent.Parts parts, Machine machine) {
        super(context);
        this.parts = parts;
        this.machine = machine;
        this.settings = parts.settings().storage();
        this.timers = timers;
        this.imagesOfPods = new Extracts<>(
                parts.feed(),
                FeedFilter.of(Resources.PODS).onNode(parts.settings().name()),
                Housekeeping::images);
        this.garbage = ImageGarbage.begin(now());
        this.nextRegular = now().plus(REGULARLY);
        context.setLoggerName(Housekeeping.class);
        look();
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Look look -> look();
            case Seen seen -> seen(seen);
            case NotSeen notSeen -> notSeen(Failures.text(notSeen.why()));
            case Reclaimed reclaimed -> reclaimed(reclaimed);
            case Removed removed -> removed(removed);
        }
        return this;
    }

    private void look() {
        // Asked first, so that the listing does not have the containers of that pod.
        if (machine.hasPodLeft()) {
            pressure = pressure.podLeft();
        }
        CompletionStage<Command> seen = parts.runtime()
                .imageFileSystem()
                .thenCompose(files -> parts.runtime()
                        .listImages()
                        .thenCombine(
                                parts.runtime().listContainers(ContainerFilter.ALL),
                                (images, containers) -> new Seen(files, images, containers)));
        getContext().pipeToSelf(seen, (found, failure) -> failure == null ? found : new NotSeen(failure));
    }

    private void notSeen(String why) {
        getContext().getLog().info("cannot determine the disk usage: {}", why);
        if (!now().isBefore(nextRegular)) {
            ended(true, Optional.of(why));
        }
        again();
    }

    private void seen(Seen seen) {
        Instant now = now();
        Set<String> used = ImagesInUse.of(seen.containers(), wanted());
        garbage = garbage.seen(seen.images(), used, now);
        DiskSpace space = seen.files().space();
        List<EvictionRanking.Shortage> shortages =
                new ArrayList<>(machine.thresholds().observeImages(space, now));
        boolean imagesShort = !shortages.isEmpty();
        shortages.addAll(machine.thresholds().observeNode(nodeSpace(), now));
        if (!shortages.isEmpty() && !hasReclaimed && reclaiming.isDone()) {
            reclaim();
            return;
        }
        if (collection == null) {
            begin(space, shortages, now);
        }
        ImageCollection current = collection;
        if (current != null) {
            Optional<ImageFacts> next = next(current, seen, used, imagesShort, now);
            if (next.isPresent()) {
                remove(next.get());
                return;
            }
            collection = null;
            end(current, space, shortages, now);
        }
        pressure = pressure.seen(!shortages.isEmpty(), now);
        machine.tell(new NodeFacts.Storage(
                pressure.lasts(settings.pressureTransition(), now),
                pressure.remains(!shortages.isEmpty()) ? List.copyOf(shortages) : List.of(),
                seen.images().stream()
                        .sorted(Comparator.comparingLong(ImageFacts::sizeBytes)
                                .thenComparing(ImageFacts::id)
                                .reversed())
                        .limit(settings.mostImagesTold())
                        .toList()));
        again();
    }

    /** Kept logs and expendable copies of volumes go before images and pods. */
    private void reclaim() {
        reclaiming = CompletableFuture.supplyAsync(parts.disk()::reclaim, parts.blocking());
        getContext().pipeToSelf(reclaiming, (helped, failure) -> new Reclaimed(failure == null && helped, failure));
        timers.startSingleTimer(
                "reclaim", new Reclaimed(false, new TimeoutException("it takes too long")), RECLAIM_TIMEOUT);
        awaitsReclaim = true;
    }

    private void reclaimed(Reclaimed result) {
        if (result.failure() != null) {
            getContext().getLog().warn("cannot free disk space: {}", Failures.text(result.failure()));
        }
        if (awaitsReclaim) {
            awaitsReclaim = false;
            timers.cancel("reclaim");
            // If that has helped, more may be left to delete when a pod takes the space at once.
            hasReclaimed = !result.hasHelped();
            look();
        }
    }

    private void begin(DiskSpace space, List<EvictionRanking.Shortage> shortages, Instant now) {
        boolean regular = !now.isBefore(nextRegular);
        boolean wantsRoom = pressure.wantsRoom(!shortages.isEmpty(), now);
        if (wantsRoom && pressure.triedAt() == null) {
            event(
                    "EvictionThresholdMet",
                    "Attempting to reclaim " + shortages.getFirst().resource());
        }
        if (regular || wantsRoom) {
            boolean full = wantsRoom || ImageGarbage.isFull(space, settings.images());
            collection = ImageCollection.begin(regular, full, space, settings.images());
        }
    }

    private Optional<ImageFacts> next(
            ImageCollection current, Seen seen, Set<String> used, boolean imagesShort, Instant now) {
        List<ImageFacts> left = seen.images().stream()
                .filter(image -> !current.failed().contains(image.id()))
                .toList();
        Optional<ImageFacts> outdated = garbage.nextOutdated(left, used, settings.images(), now);
        boolean needsRoom = current.needsRoom(seen.files().space(), settings.images(), imagesShort);
        return outdated.isPresent() || !needsRoom ? outdated : garbage.next(left, used, settings.images(), now);
    }

    private void remove(ImageFacts image) {
        getContext().getLog().info("removing unused image {} {}", image.id(), image.tags());
        getContext()
                .pipeToSelf(parts.runtime().removeImage(image.id()), (done, failure) -> new Removed(image, failure));
    }

    private void removed(Removed removed) {
        if (removed.failure() == null) {
            new PulledImages(parts.settings().paths().state(), parts.settings().imageVerification())
                    .forget(removed.image().id());
        }
        ImageCollection current = collection;
        if (current != null) {
            collection = removed.failure() == null
                    ? current.removed(removed.image().sizeBytes())
                    : current.notRemoved(removed.image().id(), Failures.text(removed.failure()));
        }
        look();
    }

    private void end(ImageCollection over, DiskSpace space, List<EvictionRanking.Shortage> shortages, Instant now) {
        if (!shortages.isEmpty()) {
            pressure = pressure.tried(now);
        }
        Optional<String> failure = over.removalFailure();
        if (failure.isEmpty() && over.needsRoom(space, settings.images(), false)) {
            failure = Optional.of(over.tooLittle(space));
            if (over.regular()) {
                event("FreeDiskSpaceFailed", failure.get());
            }
        }
        ended(over.regular(), failure);
    }

    /** Records an event only for a repeated failure: just after a start little is known. */
    private void ended(boolean regular, Optional<String> failure) {
        failure.ifPresent(why -> getContext().getLog().warn("image garbage collection failed: {}", why));
        if (regular) {
            nextRegular = now().plus(REGULARLY);
            failures = failure.isPresent() ? failures + 1 : 0;
            if (failures > 1) {
                event("ImageGCFailed", failure.orElse(""));
            }
        }
    }

    private void event(String reason, String message) {
        parts.feed()
                .find(ResourceKey.clusterScoped(
                        Resources.NODES, parts.settings().name()))
                .ifPresent(node -> parts.events().record(node, "", "Warning", reason, message, "kubelet"));
    }

    /** The images of all pods on this node that have not ended, as the pods name them. */
    private Set<String> wanted() {
        return imagesOfPods.all().stream().flatMap(List::stream).collect(Collectors.toSet());
    }

    private static List<String> images(StoredObject pod) {
        List<String> images = new ArrayList<>();
        JsonNode tree = pod.view();
        if (!Pods.isTerminal(tree.at("/status/phase").asText())) {
            for (String list : List.of("initContainers", "containers", "ephemeralContainers")) {
                tree.path("spec").path(list).forEach(container -> images.add(Json.text(container, "image")));
            }
            for (JsonNode volume : tree.path("spec").path("volumes")) {
                if (volume.has("image")) {
                    images.add(Json.text(volume.path("image"), "reference"));
                }
            }
        }
        return List.copyOf(images);
    }

    private DiskSpace nodeSpace() {
        try {
            return FileSystems.space(parts.settings().paths().state());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void again() {
        hasReclaimed = false;
        timers.startSingleTimer("look", new Look(), parts.settings().relistInterval());
    }

    private Instant now() {
        return parts.clock().instant();
    }
}
