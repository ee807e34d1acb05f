package dev.troupe.server.network;

import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.server.settings.NodeConfig;
import dev.troupe.service.Reachability;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.service.ingress.IngressProxy;
import dev.troupe.service.ingress.IngressSettings;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;

/** The node's proxy for Ingresses. */
public final class IngressWiring {
    private static final String NAME = "troupe-ingress-default";

    private IngressWiring() {}

    /** Starts it; it opens its ports when there is an Ingress to serve. */
    public static void start(
            ActorSystem<?> system,
            NodeConfig node,
            IngressSettings settings,
            ChangeFeed feed,
            EventRecorder events,
            TakenPorts taken,
            Reachability reachability) {
        if (!settings.enabled()) {
            return;
        }
        Instant now = Instant.now();
        // Signed by its own CA, whose key is not stored: it only means that no other certificate matches.
        Identity byDefault = CertificateAuthority.create(NAME, now).server(NAME, List.of(NAME), now);
        IngressProxy.Parts parts = new IngressProxy.Parts(
                settings,
                node.name(),
                node.address(),
                byDefault.certificatePem(),
                byDefault.keyPem(),
                feed,
                events,
                taken,
                reachability);
        system.systemActorOf(IngressProxy.create(parts), "ingress", Props.empty());
    }
}
