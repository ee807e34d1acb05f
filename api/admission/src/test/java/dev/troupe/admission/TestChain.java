package dev.troupe.admission;

import dev.troupe.admission.dynamic.TimeLimit;
import dev.troupe.api.Kinds;
import dev.troupe.authorization.Authorizer;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.testkit.InMemoryCluster;
import java.time.InstantSource;
import java.util.Set;

/** The whole admission chain, with webhooks and policies. */
final class TestChain {
    private TestChain() {}

    static AdmissionChain before(InMemoryCluster cluster, InstantSource clock) {
        return AdmissionChain.before(
                cluster,
                cluster,
                Kinds.builtIn(),
                new AdmissionSettings(1, false),
                AdmissionChain.hooks(
                        cluster, cluster, Kinds.builtIn(), new Authorizer(Set.of(), cluster, new RbacIndex(cluster))),
                new TimeLimit(clock, false),
                AuditAnnotations.NONE);
    }
}
