package dev.troupe.apiserver.limit;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.concurrent.TimeUnit;

/**
 * Accepts connections no faster than the event loops serve them. A TLS handshake takes a loop's time, and a loop serves all
 * sockets that are ready before it does anything else: when a thousand workers connect at once, every other request would wait
 * for all their handshakes. So after a few connections, the next ones stay in the kernel's queue until a loop has looked at
 * its sockets again. Confined to the accepting thread.
 */
final class AcceptPace {
    static final int AT_ONCE = 8;

    private int accepted;

    /**
     * @param server the channel that listens
     * @param connection the one that it has just passed to an event loop
     */
    void accepted(Channel server, Channel connection) {
        if (++accepted < AT_ONCE || !server.isActive()) {
            return;
        }
        EventLoop loop;
        try {
            loop = connection.eventLoop();
        } catch (IllegalStateException notServed) {
            return;
        }
        accepted = 0;
        server.config().setAutoRead(false);
        // A loop reads its sockets before a scheduled task.
        loop.schedule(() -> {}, 0, TimeUnit.NANOSECONDS)
                .addListener(served -> server.config().setAutoRead(true));
    }
}
