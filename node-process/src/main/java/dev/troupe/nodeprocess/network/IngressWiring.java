package dev.troupe.nodeprocess.network;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.api.Failures;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import dev.troupe.cluster.bootstrap.NetworkPart;
import dev.troupe.ingresscontrollers.proxy.NodeProxy;
import dev.troupe.ingresscontrollers.proxy.ProxyCommand;
import dev.troupe.ingresscontrollers.proxy.ProxySupervisor;
import dev.troupe.ingresscontrollers.proxy.ProxyTraffic;
import dev.troupe.nodeprocess.settings.NodeConfig;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import dev.troupe.protocol.metrics.RecentRequests;
import dev.troupe.proxy.engine.IngressSettings;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Props;

/** The node's proxy for Ingresses and Gateways. */
final class IngressWiring {
    private static final String NAME = "troupe-ingress-default";

    private IngressWiring() {}

    /** Also if the proxy is switched off: a process and the Node's ports may be left from an earlier run. */
    static void start(NetworkContext context) {
        Config config = context.enabled(NetworkPart.INGRESS)
                ? context.config()
                : context.config().withValue("troupe.ingress.enabled", ConfigValueFactory.fromAnyRef(false));
        NodeConfig node = context.node();
        Instant now = Instant.now();
        // Signed by its own CA, whose key is not stored: it only means that no other certificate matches.
        Identity byDefault = CertificateAuthority.create(NAME, now).server(NAME, List.of(NAME), now);
        List<String> ranges = Stream.of("troupe.joining.pod-cidr", "troupe.joining.service-cidr")
                .flatMap(setting -> IpRanges.parse(config.getString(setting)).networks().stream())
                .map(IpNetwork::toString)
                .toList();
        NodeProxy.Parts parts = new NodeProxy.Parts(
                IngressSettings.from(config),
                ProxyCommand.budget(config),
                node.name(),
                node.address(),
                ranges,
                byDefault.certificatePem(),
                byDefault.keyPem(),
                supervisor(config, node),
                context.feed(),
                context.objects(),
                context.events(),
                context.clock(),
                context.taken(),
                context.reachability());
        context.system().systemActorOf(NodeProxy.create(parts), "ingress", Props.empty());
        PrometheusRegistry.defaultRegistry.register(ProxyTraffic.of(node.run()));
        RecentRequests.readFrom(namespace -> ProxyTraffic.recent(node.run(), namespace));
    }

    private static ProxySupervisor supervisor(Config config, NodeConfig node) {
        try {
            return new ProxySupervisor(
                    node.run(),
                    new ProxyCommand(config, ProxyCommand.ownJar(), node.data().resolve("access")));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot prepare the proxy for Ingresses: " + Failures.text(e), e);
        }
    }
}
