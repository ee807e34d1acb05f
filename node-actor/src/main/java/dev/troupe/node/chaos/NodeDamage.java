package dev.troupe.node.chaos;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.GoDuration;
import dev.troupe.api.IpAddress;
import dev.troupe.host.process.Programs;
import dev.troupe.host.process.Subprocess;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.protocol.node.NodeChaosState;
import dev.troupe.protocol.node.NodeFault;
import java.io.IOException;
import java.net.NetworkInterface;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Breaks this node on request, one fault at a time. No repair depends on the caller, the network or this JVM: the kernel restores links
 * ({@link LinkRules}), a process of its own continues a paused JVM, and systemd restarts a crashed one ({@link CrashHold}).
 */
public final class NodeDamage {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDamage.class);
    private static final long SHORTEST_MILLIS = 1000;
    private static final int KILLED = 137;
    private static final int FORBIDDEN = 403;
    private static final int CONFLICT = 409;

    /** The trap also runs if the shell is told to end. */
    private static final String PAUSE = "trap 'kill -CONT $1' EXIT; kill -STOP $1; sleep $2";

    private final ChaosSettings settings;
    private final String address;
    private final CrashHold hold;
    private final ContainerRuntime runtime;

    private boolean broken;
    private String failure = "";

    @FunctionalInterface
    private interface Damage {
        /** Returns when it has ended. */
        void run() throws IOException, InterruptedException;
    }

    /** @param address the address of this node */
    public NodeDamage(ChaosSettings settings, String address, CrashHold hold, ContainerRuntime runtime) {
        this.settings = settings;
        this.address = address;
        this.hold = hold;
        this.runtime = runtime;
    }

    public synchronized NodeChaosState state() {
        return new NodeChaosState(settings.enabled(), settings.longestFault().toMillis(), broken, failure, true);
    }

    /**
     * Breaks pods now, or begins other damage after {@link NodeFault#DELAY}. Blocks briefly.
     *
     * @throws ApiException if it is refused; nothing is broken then
     */
    public void begin(NodeFault fault) throws IOException {
        if (!settings.enabled()) {
            throw refusal(FORBIDDEN, "Forbidden", "chaos is not switched on on this node (troupe.chaos.enabled)");
        }
        switch (fault.kind()) {
            case KILL_CONTAINERS -> kill(fault.targets());
            case PAUSE_CONTAINERS, CUT_POD -> breakPod(fault);
            case CRASH -> schedule(fault, "", () -> crash(fault.millis()));
            case PAUSE -> schedule(fault, "", () -> pause(fault.millis()));
            case PARTITION -> drop(fault, LinkRules.unplug(device(), fault.millis()));
            case CUT_LINKS -> drop(fault, LinkRules.cut(peers(fault), fault.millis()));
        }
    }

    private void kill(List<String> containers) {
        LOG.warn("chaos: killing the containers {}", containers);
        containers.forEach(id ->
                runtime.stopContainer(id, Duration.ZERO).toCompletableFuture().join());
    }

    /** Several pods may be broken at once, also during a fault of the node. */
    private void breakPod(NodeFault fault) throws IOException {
        checkLength(fault);
        LOG.warn("chaos: {} {} for {} ms", fault.kind(), fault.targets(), fault.millis());
        PodDamage damage = PodDamage.begin(fault);
        Thread.ofVirtual().name("troupe-chaos").start(() -> {
            try {
                damage.awaitEnd();
                LOG.warn("chaos: {} has ended", fault.kind());
            } catch (IOException e) {
                LOG.warn("chaos: {} has failed: {}", fault.kind(), Failures.text(e));
            }
        });
    }

    private void checkLength(NodeFault fault) {
        if (fault.millis() < SHORTEST_MILLIS
                || fault.millis() > settings.longestFault().toMillis()) {
            throw ApiException.badRequest("a fault must last between 1s and " + GoDuration.text(settings.longestFault())
                    + " (troupe.chaos.longest-fault), not " + fault.millis() + "ms");
        }
    }

    private void drop(NodeFault fault, String elements) throws IOException {
        schedule(fault, LinkRules.PREPARE, () -> {
            try {
                nft(elements);
                TimeUnit.MILLISECONDS.sleep(fault.millis());
            } finally {
                nft(LinkRules.REMOVE);
            }
        });
    }

    /** @param rules are applied first, so that the caller learns if this machine refuses them; empty for none */
    private synchronized void schedule(NodeFault fault, String rules, Damage damage) throws IOException {
        checkLength(fault);
        if (broken) {
            throw refusal(CONFLICT, "Conflict", "an earlier fault of this node has not ended yet");
        }
        if (!rules.isEmpty()) {
            nft(rules);
        }
        broken = true;
        Thread.ofVirtual().name("troupe-chaos").start(() -> ended(run(fault, damage)));
    }

    /** Returns the failure; empty for none. */
    private static String run(NodeFault fault, Damage damage) {
        try {
            LOG.warn("chaos: {} {} for {} ms", fault.kind(), fault.targets(), fault.millis());
            TimeUnit.MILLISECONDS.sleep(NodeFault.DELAY.toMillis());
            damage.run();
            LOG.warn("chaos: {} has ended", fault.kind());
            return "";
        } catch (IOException | InterruptedException | RuntimeException e) {
            LOG.warn("chaos: {} has failed: {}", fault.kind(), Failures.text(e));
            return Failures.text(e);
        }
    }

    private synchronized void ended(String why) {
        broken = false;
        failure = why;
    }

    private void crash(long millis) throws IOException {
        hold.until(Instant.now().plusMillis(millis));
        Runtime.getRuntime().halt(KILLED);
    }

    /** Without a time limit, which would end the process that continues this JVM. */
    private static void pause(long millis) throws IOException, InterruptedException {
        String pid = Long.toString(ProcessHandle.current().pid());
        int exitCode = Programs.local("setsid", "bash", "-c", PAUSE, "troupe-chaos", pid, Double.toString(millis / 1e3))
                .inheritIO()
                .start()
                .waitFor();
        if (exitCode != 0) {
            throw new IOException("the process that pauses this node has ended with the code " + exitCode);
        }
    }

    private String device() throws IOException {
        NetworkInterface device =
                NetworkInterface.getByInetAddress(IpAddress.parse(address).toInetAddress());
        if (device == null || device.isLoopback()) {
            throw ApiException.badRequest("no network device has this node's address " + address + "; use cut-links");
        }
        return device.getName().replaceFirst(":.*", "");
    }

    private List<IpAddress> peers(NodeFault fault) {
        List<IpAddress> peers = fault.targets().stream()
                .map(text -> IpAddress.read(text)
                        .filter(peer -> !peer.toString().equals(address)
                                && !peer.toInetAddress().isLoopbackAddress())
                        .orElseThrow(() -> ApiException.badRequest(text + " is no IP address of another machine")))
                .toList();
        if (peers.isEmpty()) {
            throw ApiException.badRequest("there is no link to cut");
        }
        return peers;
    }

    private static void nft(String script) throws IOException {
        Subprocess.output(List.of("nft", "-f", "-"), script);
    }

    private static ApiException refusal(int code, String reason, String message) {
        return new ApiException(code, reason, message, "", "", "", List.of(), 0);
    }
}
