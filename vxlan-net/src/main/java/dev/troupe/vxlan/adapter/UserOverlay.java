package dev.troupe.vxlan.adapter;

import dev.troupe.api.Failures;
import dev.troupe.vxlan.plan.DeviceState;
import dev.troupe.vxlan.plan.ForwardingTable;
import dev.troupe.vxlan.plan.OverlayPlan;
import dev.troupe.vxlan.plan.OverlayState;
import dev.troupe.vxlan.plan.Vtep;
import dev.troupe.vxlan.port.OverlayKernel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * A TAP device in place of the kernel's VXLAN device. The kernel still manages addresses, routes and neighbours, and
 * {@link UserSpaceVtep} applies the forwarding entries. The device survives this process, and the next one uses it.
 */
public final class UserOverlay implements OverlayKernel {
    private final Vtep own;
    private final LinuxOverlay commands;
    private final UserSpaceVtep vtep;
    private ForwardingTable forwarded = ForwardingTable.EMPTY;

    /** In this process's network namespace. */
    public UserOverlay(Vtep own) {
        this(own, new LinuxOverlay(own.device()), Runnable::run);
    }

    /** @param opening see {@link UserSpaceVtep} */
    UserOverlay(Vtep own, LinuxOverlay commands, Executor opening) {
        this.own = own;
        this.commands = commands;
        this.vtep = new UserSpaceVtep(own, opening);
    }

    /** {@link UserSpaceVtep} checks it too, but dropping in the kernel costs less. */
    @Override
    public void guard(Vtep vtep, ForwardingTable table) throws IOException {
        commands.guard(vtep, table);
    }

    @Override
    public synchronized OverlayState read() throws IOException {
        OverlayState found = commands.read(() -> forwarded.entries());
        Optional<DeviceState> device = found.device();
        if (device.filter(UserOverlay::isTap).isEmpty()) {
            return found;
        }
        if (!vtep.isAttached()) {
            vtep.attach();
        }
        return new OverlayState(device.map(this::withTunnel), found.table());
    }

    private static boolean isTap(DeviceState device) {
        return device.tunnel().kind().equals(DeviceState.TAP);
    }

    /** The kernel does not know the tunnel behind the device. */
    private DeviceState withTunnel(DeviceState device) {
        return new DeviceState(
                new DeviceState.Tunnel(
                        DeviceState.TAP,
                        own.vni(),
                        own.udpPort(),
                        own.underlay(),
                        own.underlayAddress(),
                        device.tunnel().mac(),
                        false),
                device.mtuBytes(),
                device.addresses(),
                device.up());
    }

    @Override
    public synchronized void apply(OverlayPlan plan) throws IOException {
        List<String> refusals = new ArrayList<>();
        commands.batch("ip", plan.links(), refusals);
        if (plan.makesDevice() || !vtep.isAttached()) {
            try {
                vtep.attach();
            } catch (IOException e) {
                refusals.add(Failures.text(e));
            }
        }
        vtep.use(plan.desired());
        forwarded = plan.desired();
        commands.batch("ip", plan.routes(), refusals);
        LinuxOverlay.demandNone(refusals);
    }
}
