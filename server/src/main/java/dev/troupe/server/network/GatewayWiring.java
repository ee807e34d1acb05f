package dev.troupe.server.network;

import com.typesafe.config.ConfigValueFactory;
import dev.troupe.protocol.network.NetworkPart;
import dev.troupe.service.gateway.GatewayProxy;
import dev.troupe.service.ingress.IngressSettings;
import org.apache.pekko.actor.typed.Props;

/** The node's proxy for Gateways. It has the settings and the switch of the proxy for Ingresses. */
final class GatewayWiring {
    private GatewayWiring() {}

    /** Starts it also if it is switched off: the Node may still name ports from an earlier run. */
    static void start(NetworkContext context) {
        IngressSettings settings = IngressSettings.from(
                context.enabled(NetworkPart.INGRESS)
                        ? context.config()
                        : context.config().withValue("troupe.ingress.enabled", ConfigValueFactory.fromAnyRef(false)));
        GatewayProxy.Parts parts = new GatewayProxy.Parts(
                settings,
                context.node().name(),
                context.feed(),
                context.objects(),
                context.clock(),
                context.taken(),
                context.reachability());
        context.system().systemActorOf(GatewayProxy.create(parts), "gateway-proxy", Props.empty());
    }
}
