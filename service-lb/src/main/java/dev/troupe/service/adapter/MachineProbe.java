package dev.troupe.service.adapter;

import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.protocol.network.PeerMachine;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks whether a machine's kernel answers, whatever its JVM does: it accepts or refuses a TCP connection. The first
 * attempt goes through the overlay to a closed port, because the queue of a paused JVM's port fills up. A firewall may
 * drop it, so the second goes to a port that every node must open. Blocking.
 *
 * @param nodePort at which every node serves logs and exec
 */
public record MachineProbe(int nodePort) implements Predicate<PeerMachine> {
    private static final Logger LOG = LoggerFactory.getLogger(MachineProbe.class);
    private static final int TIMEOUT_MILLIS = 1000;

    @Override
    public boolean test(PeerMachine machine) {
        return answers(machine.overlayAddress(), PeerMachine.CLOSED_PORT) || answers(machine.address(), nodePort);
    }

    private static boolean answers(IpAddress address, int port) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address.toInetAddress(), port), TIMEOUT_MILLIS);
            return true;
        } catch (ConnectException refused) {
            return true;
        } catch (IOException e) {
            LOG.debug("{}:{} does not answer: {}", address, port, Failures.text(e));
            return false;
        }
    }
}
