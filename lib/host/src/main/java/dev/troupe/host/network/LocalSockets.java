package dev.troupe.host.network;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import dev.troupe.host.libc.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Asks the kernel about the TCP socket of another process in this network namespace, through sock_diag(7). */
public final class LocalSockets {
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int AF_NETLINK = 16;
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final int IPPROTO_TCP = 6;
    private static final short SOCK_DIAG_BY_FAMILY = 20;
    private static final short NLM_F_REQUEST = 1;
    private static final short NLMSG_ERROR = 2;
    private static final int ALL_STATES = -1;
    private static final long NO_COOKIE = -1;
    private static final byte TCP_FIN_WAIT1 = 4;
    private static final byte TCP_FIN_WAIT2 = 5;

    private static final int ADDRESS_BYTES = 16;
    private static final int REQUEST_BYTES = 72;
    private static final int ANSWER_BYTES = 1024;
    private static final long TYPE_OFFSET = 4;
    private static final long ERROR_OFFSET = 16;
    private static final long STATE_OFFSET = 17;

    private LocalSockets() {}

    /**
     * Whether the other end of a connection has been closed. The connection itself shows that only after all of its data. The
     * call does not block.
     *
     * @return true if it has been closed; false if it is open, or if this network namespace has no such socket
     * @throws IOException if the kernel does not answer such questions
     */
    public static boolean hasClosed(InetSocketAddress otherEnd, InetSocketAddress thisEnd) throws IOException {
        int socket = Libc.socket(AF_NETLINK, Libc.SOCK_RAW | Libc.O_CLOEXEC, NETLINK_SOCK_DIAG);
        Libc.check(socket, "socket for sock_diag failed");
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment request = arena.allocateFrom(JAVA_BYTE, request(otherEnd, thisEnd));
            Libc.check(Libc.write(socket, request, REQUEST_BYTES), "write to sock_diag failed");
            MemorySegment answer = arena.allocate(ANSWER_BYTES, Integer.BYTES);
            Libc.check(Libc.read(socket, answer), "read from sock_diag failed");
            return saysClosed(answer);
        } finally {
            Libc.close(socket);
        }
    }

    /** A {@code struct nlmsghdr} and a {@code struct inet_diag_req_v2}. */
    private static byte[] request(InetSocketAddress source, InetSocketAddress destination) {
        ByteBuffer request = ByteBuffer.allocate(REQUEST_BYTES).order(ByteOrder.nativeOrder());
        request.putInt(REQUEST_BYTES).putShort(SOCK_DIAG_BY_FAMILY).putShort(NLM_F_REQUEST);
        request.putInt(0).putInt(0); // the message's number, and its sender
        request.put((byte) (source.getAddress() instanceof Inet4Address ? AF_INET : AF_INET6));
        request.put((byte) IPPROTO_TCP);
        request.putShort((short) 0); // no further details
        request.putInt(ALL_STATES);
        request.order(ByteOrder.BIG_ENDIAN);
        request.putShort((short) source.getPort()).putShort((short) destination.getPort());
        request.put(Arrays.copyOf(source.getAddress().getAddress(), ADDRESS_BYTES));
        request.put(Arrays.copyOf(destination.getAddress().getAddress(), ADDRESS_BYTES));
        request.putInt(0); // any device
        request.putLong(NO_COOKIE);
        return request.array();
    }

    private static boolean saysClosed(MemorySegment answer) throws IOException {
        if (answer.get(JAVA_SHORT, TYPE_OFFSET) == NLMSG_ERROR) {
            int error = answer.get(JAVA_INT, ERROR_OFFSET);
            if (error != -Libc.ENOENT) {
                Libc.check(error, "sock_diag has refused the request");
            }
            return false;
        }
        byte state = answer.get(JAVA_BYTE, STATE_OFFSET);
        return state == TCP_FIN_WAIT1 || state == TCP_FIN_WAIT2;
    }
}
