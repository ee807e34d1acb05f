package dev.troupe.simulation.copy;

import com.typesafe.config.Config;
import dev.troupe.admission.AdmissionChain;
import dev.troupe.admission.AdmissionSettings;
import dev.troupe.admission.AuditAnnotations;
import dev.troupe.admission.dynamic.HookTable;
import dev.troupe.admission.dynamic.TimeLimit;
import dev.troupe.api.Kinds;
import dev.troupe.apiserver.eviction.EvictionClient;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.resource.custom.DefinitionController;
import dev.troupe.resource.ownership.GarbageCollector;
import dev.troupe.scheduler.Scheduler;
import dev.troupe.scheduler.SchedulerSettings;
import dev.troupe.scheduler.TaintEviction;
import dev.troupe.service.endpoints.EndpointsController;
import dev.troupe.storage.binder.EphemeralVolumeController;
import dev.troupe.storage.binder.PersistentVolumeBinder;
import dev.troupe.storage.binder.VolumeProtection;
import dev.troupe.workload.claim.DeviceTaintEviction;
import dev.troupe.workload.claim.ResourceClaimController;
import dev.troupe.workload.job.OrphanedJobPods;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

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
