package dev.troupe.ingresscertificates;

import dev.troupe.api.ResourceKey;
import dev.troupe.ingresscertificates.adapter.RenewalInfoClient;
import dev.troupe.ingresscertificates.adapter.RenewalInfoClient.Answer;
import dev.troupe.ingresscertificates.plan.CertificateSettings;
import dev.troupe.ingresscertificates.plan.Issued;
import dev.troupe.ingresscertificates.plan.RenewalWindow;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers when the ACME server wants its certificates renewed, and asks again when it has said. Nothing is stored: a
 * new controller asks anew. For the controller's thread.
 */
final class RenewalTimes {
    private static final Logger LOG = LoggerFactory.getLogger(RenewalTimes.class);
    private static final int IN_A_BATCH = 50;
    private static final Duration BATCH_TIMEOUT = Duration.ofMinutes(2);

    private final CertificateSettings settings;
    private final Runnable wake;

    /** By the certificate in PEM. */
    private final Map<String, Known> known = new HashMap<>();

    /** The certificates of this round, with their Secrets. */
    private final Map<String, ResourceKey> current = new LinkedHashMap<>();

    private @Nullable Batch batch;

    /** @param window the last that the server has given; null for none */
    private record Known(@Nullable RenewalWindow window, Instant nextRequest) {}

    private record Batch(
            Map<String, ResourceKey> asked, Thread thread, CompletableFuture<Map<String, Answer>> answers) {}

    RenewalTimes(CertificateSettings settings, Runnable wake) {
        this.settings = settings;
        this.wake = wake;
    }

    /** Comes first in each round. */
    void begin(CertificateRound round) {
        current.clear();
        if (batch != null && batch.answers().isDone()) {
            Map<String, Answer> answers = batch.answers().join();
            batch.asked()
                    .forEach((chain, secret) ->
                            learn(chain, secret, answers.getOrDefault(chain, Answer.MISSING), round.now()));
            batch = null;
        }
    }

    private void learn(String chain, ResourceKey secret, Answer answer, Instant now) {
        RenewalWindow before = known.get(chain) instanceof Known earlier ? earlier.window() : null;
        RenewalWindow window = answer.window() == null ? before : answer.window();
        if (window != null && !window.equals(before) && !window.explanation().isEmpty()) {
            LOG.info("acme: the server wants {} renewed from {} on: {}", secret, window.start(), window.explanation());
        }
        known.put(chain, new Known(window, now.plus(answer.interval())));
    }

    /** As {@link Issued#in}, with the time of renewal that the server wants; null unless Troupe has written it. */
    @Nullable
    Issued read(StoredObject secret, Instant now) {
        Issued issued = Issued.in(secret).orElse(null);
        if (issued == null || !issued.isFrom(settings) || now.isAfter(issued.notAfter())) {
            return issued;
        }
        String chain = Issued.field(secret, "tls.crt");
        current.put(chain, secret.key());
        if (!(known.get(chain) instanceof Known answered)) {
            return issued.renewedAt(issued.notAfter()); // as late as possible, until the first request has ended
        }
        return answered.window() instanceof RenewalWindow window ? issued.renewedAt(window.timeFor(chain)) : issued;
    }

    /** Comes last in each round. Begins the requests that are due. */
    void end(CertificateRound round) {
        known.keySet().retainAll(current.keySet());
        Map<String, ResourceKey> due = new LinkedHashMap<>();
        current.forEach((chain, secret) -> {
            if (known.get(chain) instanceof Known answered && round.now().isBefore(answered.nextRequest())) {
                round.wakeAt(answered.nextRequest());
            } else if (due.size() < IN_A_BATCH) {
                due.put(chain, secret);
            }
        });
        if (batch == null && !due.isEmpty()) {
            batch = start(due);
        }
    }

    private Batch start(Map<String, ResourceKey> due) {
        CompletableFuture<Map<String, Answer>> answers = new CompletableFuture<>();
        Thread thread = Thread.ofVirtual().name("acme-renewal-info").start(() -> {
            answers.complete(RenewalInfoClient.ask(settings, List.copyOf(due.keySet())));
            wake.run();
        });
        CompletableFuture.delayedExecutor(BATCH_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .execute(thread::interrupt);
        return new Batch(due, thread, answers);
    }

    void stop() {
        if (batch != null) {
            batch.thread().interrupt();
        }
    }
}
