package dev.troupe.service.adapter;

import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.service.plan.AddressClaim;
import dev.troupe.service.port.HeartbeatChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Heartbeats as datagrams to a multicast group of the link (RFC 4727 keeps 224.0.0.254 and ff02::114 for
 * such uses), in the family of the node's address. They contain no names: the source address identifies the sender, as in ARP.
 */
public final class MulticastHeartbeats implements HeartbeatChannel {
    private static final Logger LOG = LoggerFactory.getLogger(MulticastHeartbeats.class);
    private static final FailureLog FAILURES = new FailureLog(LOG, "load-balancer");
    private static final byte[] HERE = "troupe beat 1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] LEAVING = "troupe leave 1".getBytes(StandardCharsets.US_ASCII);
    private static final int LARGEST = 65_535;

    private final DatagramChannel channel;
    private final DatagramChannel sender;
    private final InetSocketAddress group;

    private MulticastHeartbeats(DatagramChannel channel, DatagramChannel sender, InetSocketAddress group) {
        this.channel = channel;
        this.sender = sender;
        this.group = group;
    }

    /**
     * @param own an address of this machine, on the link to the other nodes
     * @param port the UDP port that all nodes use
     * @throws IOException if the link has no multicast, or another program uses the port
     */
    public static MulticastHeartbeats open(String own, int port) throws IOException {
        NetworkInterface link = NetworkInterface.getByInetAddress(InetAddress.ofLiteral(own));
        if (link == null) {
            throw new IOException("no network interface has " + own);
        }
        boolean v4 = IpAddress.parse(own).isV4();
        InetAddress address = InetAddress.ofLiteral(v4 ? "224.0.0.254" : "ff02::114%" + link.getIndex());
        InetSocketAddress group = new InetSocketAddress(address, port);
        StandardProtocolFamily family = v4 ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6;
        DatagramChannel channel = DatagramChannel.open(family);
        DatagramChannel sender = DatagramChannel.open(family);
        try {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            channel.bind(group);
            channel.join(address, link);
            // The machine may have several addresses on the link.
            sender.bind(new InetSocketAddress(own, 0));
            sender.setOption(StandardSocketOptions.IP_MULTICAST_IF, link);
            sender.setOption(StandardSocketOptions.IP_MULTICAST_TTL, 1);
            sender.setOption(StandardSocketOptions.IP_MULTICAST_LOOP, false);
        } catch (IOException e) {
            channel.close();
            sender.close();
            throw e;
        }
        return new MulticastHeartbeats(channel, sender, group);
    }

    @Override
    public void send(boolean leaving) {
        send(leaving ? LEAVING : HERE);
    }

    @Override
    public void send(AddressClaim claim) {
        send(claim.text().getBytes(StandardCharsets.US_ASCII));
    }

    private void send(byte[] datagram) {
        try {
            sender.send(ByteBuffer.wrap(datagram), group);
        } catch (IOException e) {
            FAILURES.warn("send a heartbeat to", group, e);
        }
    }

    @Override
    public void listen(BiConsumer<String, Boolean> listener, BiConsumer<String, AddressClaim> claims) {
        Thread.ofVirtual().name("troupe-beats").start(() -> receive(listener, claims));
    }

    private void receive(BiConsumer<String, Boolean> listener, BiConsumer<String, AddressClaim> claims) {
        ByteBuffer buffer = ByteBuffer.allocate(LARGEST);
        while (channel.isOpen()) {
            try {
                buffer.clear();
                InetSocketAddress from = (InetSocketAddress) channel.receive(buffer);
                byte[] said = Arrays.copyOf(buffer.array(), buffer.position());
                String source = IpAddress.of(from.getAddress()).toString();
                if (Arrays.equals(said, HERE) || Arrays.equals(said, LEAVING)) {
                    listener.accept(source, Arrays.equals(said, LEAVING));
                } else {
                    AddressClaim.read(new String(said, StandardCharsets.US_ASCII))
                            .ifPresent(claim -> claims.accept(source, claim));
                }
            } catch (ClosedChannelException closed) {
                return;
            } catch (IOException e) {
                FAILURES.warn("receive", "a heartbeat", e);
            }
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
            sender.close();
        } catch (IOException e) {
            LOG.debug("cannot close the multicast socket: {}", Failures.text(e));
        }
    }
}
