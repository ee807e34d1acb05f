package dev.troupe.scheduler;

import com.typesafe.config.Config;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.placement.RebalancePlan;
import dev.troupe.placement.Rebalancing;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Spreads pods out some time after a node has joined, has become Ready again, or was uncordoned. Nothing else starts a run. */
public final class Rebalancer implements Reconciler<String> {
    /** The setting that switches it on. */
    public static final String ENABLED = "troupe.scheduler.rebalance";

    private static final Logger LOG = LoggerFactory.getLogger(Rebalancer.class);
    private static final String COMPONENT = "rebalancer";
    private static final String KEY = "cluster";
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Controller.Context parts;
    private final SchedulerSettings scheduler;
    private final Duration delay;
    private final ObjectWriter writer;
    private final Set<String> available = new HashSet<>();
    private boolean synced;
    private volatile boolean forbidden;
    private @Nullable Instant due;
    private @Nullable Rebalancing run;

    /** @param parts its client must ask the disruption budgets before an eviction */
    public static Behavior<ReconcileLoop.Message> create(Controller.Context parts, Config config) {
        return Behaviors.setup(actor -> ReconcileLoop.create(parts, new Rebalancer(parts, config)));
    }

    private Rebalancer(Controller.Context parts, Config config) {
        this.parts = parts;
        this.scheduler = SchedulerSettings.from(config);
        this.delay = config.getDuration("troupe.scheduler.rebalance-delay");
        this.writer = new ObjectWriter(parts, COMPONENT);
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(FeedFilter.of(Resources.NODES));
    }

    @Override
    public void changed(Change change, Consumer<String> queue) {
        String node = change.object().key().name();
        if (change.type() == Change.Type.DELETED || !RebalancePlan.isAvailable(change.object())) {
            available.remove(node);
        } else if (available.add(node) && synced) {
            due = parts.clock().instant().plus(delay);
            queue.accept(KEY);
        }
    }

    @Override
    public void synced(Consumer<String> queue) {
        synced = true;
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(String key) {
        Instant now = parts.clock().instant();
        if (run == null) {
            if (due == null) {
                return ReconcileResult.nothing();
            }
            if (now.isBefore(due)) {
                return again(Duration.between(now, due));
            }
            due = null;
            run = new Rebalancing(this::list, scheduler.name(), scheduler.weights(), Rebalancing.DEFAULT_TIMEOUT);
        }
        switch (run.next(now)) {
            case Rebalancing.Step.Evict(RebalancePlan.Move move) -> {
                return evict(move);
            }
            case Rebalancing.Step.Wait() -> {}
            case Rebalancing.Step.Replaced(String text) -> LOG.info("{}", text);
            case Rebalancing.Step.Done(List<RebalancePlan.Move> held) -> {
                held.forEach(move -> LOG.info("a disruption budget forbids to move {}", move));
                run = null;
            }
            case Rebalancing.Step.Failed(RebalancePlan.Move move, String why) -> {
                LOG.warn("{}", why);
                parts.events().record(move.controller(), "", "Warning", "RebalanceStopped", why, COMPONENT);
                run = null;
                due = null;
            }
        }
        return again(PAUSE);
    }

    private List<StoredObject> list(String resource, String namespace) {
        FeedFilter all = FeedFilter.of(resource);
        return parts.feed()
                .list(namespace.isEmpty() ? all : all.inNamespace(namespace))
                .objects();
    }

    private CompletionStage<ReconcileResult> evict(RebalancePlan.Move move) {
        return writer.because(Reason.REBALANCED.at(0))
                .update(move.pod().key(), "eviction", move.eviction())
                .handle((_, refusal) -> {
                    if (refusal != null) {
                        forbidden = Rebalancing.isRefusal(
                                ObjectWriter.refusal(refusal).code());
                        return ReconcileResult.FAILED; // the writer has logged why
                    }
                    parts.events()
                            .record(
                                    move.controller(),
                                    "",
                                    "Normal",
                                    "Rebalanced",
                                    "Evicted to move " + move,
                                    COMPONENT);
                    return ReconcileResult.again(PAUSE);
                });
    }

    /** An eviction without a clear answer may still have happened, so nothing follows it. */
    @Override
    public void reconciled(String key, ReconcileResult result, Consumer<String> queue) {
        if (result.failed() && run != null) {
            if (forbidden) {
                run.refused();
            } else {
                run = null;
            }
        }
        forbidden = false;
    }

    private static CompletionStage<ReconcileResult> again(Duration after) {
        return CompletableFuture.completedFuture(ReconcileResult.again(after));
    }
}
