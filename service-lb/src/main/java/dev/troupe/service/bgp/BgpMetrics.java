package dev.troupe.service.bgp;

import dev.troupe.api.IpFamily;
import dev.troupe.service.bgp.plan.SessionState;
import dev.troupe.service.bgp.plan.SpeakerPlan;
import io.prometheus.metrics.core.metrics.Gauge;
import java.util.Map;

/** The sessions and routes of this node. */
final class BgpMetrics {
    private static final Gauge SESSIONS = Gauge.builder()
            .name("troupe_bgp_session_up")
            .help("1 if the session with a BGPPeer works, else 0, with the reason of the Node's condition.")
            .labelNames("peer", "reason")
            .withoutExemplars()
            .register();
    private static final Gauge ROUTES = Gauge.builder()
            .name("troupe_bgp_announced_addresses")
            .help("Addresses of load balancers that this node offers to its routers.")
            .labelNames("family")
            .withoutExemplars()
            .register();

    private BgpMetrics() {}

    static void sessions(Map<String, SessionState> before, Map<String, SessionState> now) {
        now.forEach((peer, state) ->
                SESSIONS.labelValues(peer, state.reason().apiName()).set(state.works() ? 1 : 0));
        before.forEach((peer, state) -> {
            SessionState next = now.get(peer);
            if (next == null || next.reason() != state.reason()) {
                SESSIONS.remove(peer, state.reason().apiName());
            }
        });
    }

    static void routes(SpeakerPlan plan) {
        for (IpFamily family : IpFamily.values()) {
            ROUTES.labelValues(family.apiName()).set(plan.routes(family).size());
        }
    }
}
