package dev.troupe.nodeprocess.network;

import dev.troupe.service.adapter.PortHolders.Port;
import dev.troupe.service.adapter.PortHolders.Protocol;
import dev.troupe.service.adapter.UdpPort;
import dev.troupe.vxlan.NodeFamily;
import dev.troupe.vxlan.adapter.HostFamilies;
import dev.troupe.vxlan.encryption.plan.TunnelEnd;
import java.time.Duration;
import java.util.List;

/** Checks whether other programs of the host have changed the kernel's settings for the pod network, or taken its port. */
final class HostWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final String SETTINGS = "keep the kernel's settings of";
    private static final String PART = "the pod network";

    private HostWatch() {}

    static void start(NetworkContext context, OverlayWiring overlay, ServiceProxyWiring proxy) {
        Recurring.start(context, INTERVAL, SETTINGS, proxy::keepSettings);
        if (overlay.enabled()) {
            keepForwarding(context, overlay);
            reportPort(context, overlay.vtep().udpPort());
        }
    }

    private static void keepForwarding(NetworkContext context, OverlayWiring overlay) {
        HostFamilies host = new HostFamilies();
        List<String> tunnels = List.of(
                overlay.vtep().device(), TunnelEnd.deviceOf(context.node().networkName()));
        Recurring.start(context, INTERVAL, SETTINGS, () -> {
            for (NodeFamily family : overlay.families().current()) {
                host.keep(family.family(), overlay.bridge(), tunnels);
            }
        });
    }

    private static void reportPort(NetworkContext context, int number) {
        UdpPort watched = new UdpPort(number);
        Port port = new Port(Protocol.UDP, context.node().address(), number);
        Recurring.start(
                context,
                INTERVAL,
                "check the VXLAN port of",
                () -> watched.otherProgram()
                        .ifPresentOrElse(
                                holder -> context.taken().left(PART, port, holder),
                                () -> context.taken().settled(PART, port)));
    }
}
