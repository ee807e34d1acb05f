package dev.troupe.vxlan.plan;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * The current state of the device.
 *
 * @param tunnel properties that cannot change while the device exists
 * @param mtuBytes of packets inside
 * @param addresses its own addresses in CIDR notation, except link-local ones
 * @param up whether it accepts packets
 */
public record DeviceState(Tunnel tunnel, int mtuBytes, Set<String> addresses, boolean up) {

    public DeviceState {
        addresses = Set.copyOf(addresses);
    }

    /**
     * @param kind of device; {@code vxlan} or {@code tap}, unless another program has created it
     * @param vni number of the virtual network
     * @param udpPort where it receives
     * @param underlay the device below
     * @param underlayAddress the local end of the tunnels
     * @param mac its own
     * @param learning whether it learns addresses from the source of received frames
     */
    public record Tunnel(
            String kind, int vni, int udpPort, String underlay, String underlayAddress, String mac, boolean learning) {}

    /** The kernel's VXLAN device. */
    public static final String VXLAN = "vxlan";

    /** A device whose frames are read and written by a process. */
    public static final String TAP = "tap";

    /** The desired state for this VTEP. */
    static DeviceState of(Vtep vtep) {
        return new DeviceState(
                new Tunnel(
                        switch (vtep.forwarder()) {
                            case KERNEL -> VXLAN;
                            case USER -> TAP;
                        },
                        vtep.vni(),
                        vtep.udpPort(),
                        vtep.underlay(),
                        vtep.underlayAddress(),
                        vtep.mac(),
                        false),
                vtep.mtuBytes(),
                vtep.subnets().networks().stream()
                        .map(Vtep::addressIn)
                        .map(address -> address + "/" + address.bits())
                        .collect(Collectors.toSet()),
                true);
    }
}
