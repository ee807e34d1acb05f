package dev.troupe.workload.guard;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.guard.plan.GuardNotes.Hold;
import dev.troupe.workload.guard.plan.GuardedWorkload;
import dev.troupe.workload.plan.Digests;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;

/**
 * Decides how long an undone rollout is reported as failed. That time must be limited, or a pipeline that deploys the
 * good version again would fail too.
 */
final class RolloutHolds {
    private static final Duration DEFAULT = Duration.ofMinutes(10);

    /** A release stays pending for ever if Helm is killed. */
    private static final Duration FOR_HELM = Duration.ofHours(1);

    private RolloutHolds() {}

    static Hold begin(ChangeFeed feed, GuardedWorkload workload) {
        String release = workload.object().metadata().annotation("meta.helm.sh/release-name");
        FeedFilter pending = FeedFilter.of(Resources.SECRETS)
                .inNamespace(releaseNamespace(workload))
                .matching(secret -> release.equals(secret.header().labels().get("name")) && isPending(secret));
        return new Hold(
                feed.list(pending).objects().stream()
                        .findFirst()
                        .map(secret -> secret.key().name())
                        .orElse(""),
                applied(workload));
    }

    static boolean lasts(Hold hold, Duration age, ChangeFeed feed, GuardedWorkload workload) {
        if (hold.release().isEmpty()) {
            return age.abs().compareTo(DEFAULT) < 0 && hold.applied().equals(applied(workload));
        }
        return age.abs().compareTo(FOR_HELM) < 0
                && feed.find(new ResourceKey(Resources.SECRETS, releaseNamespace(workload), hold.release()))
                        .filter(RolloutHolds::isPending)
                        .isPresent();
    }

    private static String releaseNamespace(GuardedWorkload workload) {
        return workload.object()
                .metadata()
                .annotations()
                .getOrDefault("meta.helm.sh/release-namespace", workload.key().namespace());
    }

    private static boolean isPending(StoredObject secret) {
        Map<String, String> labels = secret.header().labels();
        return "helm".equals(labels.get("owner"))
                && labels.getOrDefault("status", "").startsWith("pending");
    }

    private static String applied(GuardedWorkload workload) {
        return Digests.of(workload.object()
                .metadata()
                .annotation("kubectl.kubernetes.io/last-applied-configuration")
                .getBytes(StandardCharsets.UTF_8));
    }
}
