package dev.troupe.plan.copy;

import com.typesafe.config.Config;
import dev.troupe.admission.AdmissionChain;
import dev.troupe.admission.AdmissionSettings;
import dev.troupe.admission.AuditAnnotations;
import dev.troupe.admission.dynamic.HookTable;
import dev.troupe.admission.dynamic.TimeLimit;
import dev.troupe.api.Kinds;
import dev.troupe.apiserver.eviction.EvictionClient;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.ObjectClient;
import java.time.InstantSource;

/** The parts of the control plane that plans and the simulator share. */
public final class CopyControlPlane {
    private CopyControlPlane() {}

    /** Puts admission and disruption budgets before a client that charges quotas. */
    public static ObjectClient admitted(
            ObjectClient charged, ChangeFeed feed, Kinds kinds, Config config, HookTable hooks, InstantSource clock) {
        return AdmissionChain.before(
                new EvictionClient(charged, feed),
                feed,
                kinds,
                AdmissionSettings.from(config.getConfig("troupe.api")),
                hooks,
                new TimeLimit(clock, false),
                AuditAnnotations.NONE);
    }
}
