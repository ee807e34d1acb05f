package dev.troupe.plan.copy;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps those events and changes of a copy that a report needs. Thread-safe. */
public final class Observations implements EventRecorder {
    /** Controllers try again more often than this, so an older refusal has been overcome. */
    private static final Duration RETRIED_WITHIN = Duration.ofMinutes(5);

    private static final Pattern PREEMPTOR = Pattern.compile("Preempted by pod (\\S+)");

    private final InstantSource clock;
    private final Map<ResourceKey, Refusal> refusals = new TreeMap<>();
    private final Map<String, String> preemptions = new HashMap<>();
    private final Set<ResourceKey> interrupted = new HashSet<>();
    private final Map<ResourceKey, String> warnings = new TreeMap<>();

    private record Refusal(String message, Instant at) {}

    Observations(ChangeFeed feed, InstantSource clock) {
        this.clock = clock;
        feed.subscribe(FeedFilter.of(Resources.ENDPOINTS), feed.head(), this::endpointsChanged);
    }

    /** Whether an Endpoints object has an address that is ready. */
    public static boolean serves(@Nullable StoredObject endpoints) {
        return endpoints != null
                && endpoints
                        .view()
                        .path("subsets")
                        .valueStream()
                        .anyMatch(subset -> !subset.path("addresses").isEmpty());
    }

    private synchronized void endpointsChanged(Change change) {
        if (!serves(change.object()) && serves(change.previous())) {
            ResourceKey key = change.object().key();
            interrupted.add(new ResourceKey(Resources.SERVICES, key.namespace(), key.name()));
        }
    }

    @Override
    public synchronized void record(
            StoredObject regarding, String fieldPath, String type, String reason, String message, String component) {
        switch (reason) {
            case "FailedCreate", "FailedUpdate", "FailedDelete", "ReplicaSetCreateError" ->
                refusals.put(regarding.key(), new Refusal(message, clock.instant()));
            case "ProvisioningFailed", "FailoverSuspended" -> warnings.put(regarding.key(), message);
            case "Preempted" -> {
                Matcher preemptor = PREEMPTOR.matcher(message);
                preemptions.put(regarding.header().uid(), preemptor.find() ? preemptor.group(1) : "");
            }
            default -> {}
        }
    }

    synchronized Map<ResourceKey, String> refusals() {
        Map<ResourceKey, String> lasting = new TreeMap<>();
        refusals.forEach((key, refusal) -> {
            if (refusal.at().plus(RETRIED_WITHIN).isAfter(clock.instant())) {
                lasting.put(key, refusal.message());
            }
        });
        return lasting;
    }

    synchronized Incidents take() {
        Incidents incidents = new Incidents(Map.copyOf(preemptions), Set.copyOf(interrupted), new TreeMap<>(warnings));
        preemptions.clear();
        interrupted.clear();
        warnings.clear();
        return incidents;
    }
}
