package dev.troupe.cluster.lease;

import dev.troupe.api.ApiException;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.node.NodeLeaseService;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.LoggerFactory;

/** Renews workers' leases through this control node's renewer, or by itself if it is the only control node. */
public final class LocalLeaseService implements NodeLeaseService {
    private static final FailureLog FAILURES =
            new FailureLog(LoggerFactory.getLogger(LocalLeaseService.class), "node-lease");

    /** Shorter than a worker's timeout, so that it receives a refusal. */
    private static final Duration TIMEOUT = Duration.ofMillis(800);

    /** A slow worker waits longer, and a refusal would send it to the next control node, which is as busy. */
    private static final Duration SLOW_TIMEOUT = Duration.ofSeconds(3);

    private final ActorRef<NodeLeaseRenewer.Command> renewer;
    private final LeaseSettings settings;
    private final Voters voters;
    private final LocalVote vote;
    private final WorkerHeartbeats workers;
    private final RestartGraces graces;

    public LocalLeaseService(
            ActorRef<NodeLeaseRenewer.Command> renewer,
            LeaseSettings settings,
            Voters voters,
            LocalVote vote,
            WorkerHeartbeats workers,
            RestartGraces graces) {
        this.renewer = renewer;
        this.settings = settings;
        this.voters = voters;
        this.vote = vote;
        this.workers = workers;
        this.graces = graces;
    }

    @Override
    public CompletionStage<Renewal> renew(String node, Duration slower) {
        Duration declared = slower.compareTo(settings.slowest()) > 0 ? settings.slowest() : slower;
        Duration offered = settings.slower(workers.count());
        CompletableFuture<Boolean> granted = new CompletableFuture<>();
        if (voters.isAlone()) {
            granted.complete(!voters.isMember(node) && vote.agreesToWorker(node, declared));
        } else {
            Ballots.Request request = new Ballots.Request(node, declared, granted::complete);
            renewer.tell(new NodeLeaseRenewer.RenewWorker(request, offered.isPositive()));
            granted.completeOnTimeout(
                    false, (declared.isZero() ? TIMEOUT : SLOW_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        }
        return granted.thenApply(yes -> {
            if (!yes) {
                FAILURES.warn("renew the lease of", node, "too few control nodes agreed");
                throw ApiException.unavailable("too few control nodes agreed to renew the lease of " + node, 1);
            }
            return new Renewal(settings.duration(), offered);
        });
    }

    @Override
    public void open() {
        workers.open();
    }

    @Override
    public void arrivesOn(Executor thread) {
        workers.arriveOn(thread);
    }

    @Override
    public void leave(String node) {
        renewer.tell(new NodeLeaseRenewer.WorkerLeft(node));
        graces.grant(node);
    }

    @Override
    public Optional<Instant> lastRenewal(String node) {
        return vote.lastAgreed(node);
    }
}
