package dev.troupe.cluster.lease;

import dev.troupe.api.ApiException;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.node.NodeLeaseService;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.slf4j.LoggerFactory;

/** Renews workers' leases through this control node's renewer. */
public final class LocalLeaseService implements NodeLeaseService {
    private static final FailureLog FAILURES =
            new FailureLog(LoggerFactory.getLogger(LocalLeaseService.class), "node-lease");

    /** Shorter than a worker's timeout, so that it receives a refusal. */
    private static final Duration TIMEOUT = Duration.ofMillis(800);

    private final ActorSystem<?> system;
    private final ActorRef<NodeLeaseRenewer.Command> renewer;
    private final NodeLeaseRenewals renewals;
    private final RestartGraces graces;

    public LocalLeaseService(
            ActorSystem<?> system,
            ActorRef<NodeLeaseRenewer.Command> renewer,
            NodeLeaseRenewals renewals,
            RestartGraces graces) {
        this.system = system;
        this.renewer = renewer;
        this.renewals = renewals;
        this.graces = graces;
    }

    @Override
    public CompletionStage<Duration> renew(String node) {
        return AskPattern.<NodeLeaseRenewer.Command, Duration>ask(
                        renewer,
                        replyTo -> new NodeLeaseRenewer.RenewWorker(node, replyTo),
                        TIMEOUT,
                        system.scheduler())
                .exceptionally(refused -> {
                    FAILURES.warn("renew the lease of", node, refused);
                    throw new CompletionException(
                            ApiException.unavailable("too few control nodes agreed to renew the lease of " + node, 1));
                });
    }

    @Override
    public void leave(String node) {
        renewer.tell(new NodeLeaseRenewer.WorkerLeft(node));
        graces.grant(node);
    }

    @Override
    public Optional<Instant> lastRenewal(String node) {
        return renewals.last(node);
    }
}
