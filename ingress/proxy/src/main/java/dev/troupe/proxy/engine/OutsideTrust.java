package dev.troupe.proxy.engine;

import dev.troupe.host.network.SystemAuthorities;
import dev.troupe.httpproxy.Backend;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.TrustOptions;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The machine's CAs, for servers outside the cluster. The proxy outlives a restart of Troupe, so it reads them again. Thread-safe. */
final class OutsideTrust {
    private static final long REFRESH_NANOS = Duration.ofMinutes(1).toNanos();

    private volatile @Nullable Reading last;

    private record Reading(Set<X509Certificate> authorities, TrustOptions trust, long nanos) {
        boolean isFresh() {
            return System.nanoTime() - nanos < REFRESH_NANOS;
        }
    }

    /** Returns the same servers with HTTPS and a verified certificate. Call this on an event loop. */
    Future<List<Backend>> verified(List<Backend> servers) {
        Future<TrustOptions> trust = last instanceof Reading known && known.isFresh()
                ? Future.succeededFuture(known.trust())
                : Vertx.currentContext().executeBlocking(this::read);
        return trust.map(found ->
                servers.stream().map(server -> server.verifiedBy(found)).toList());
    }

    private synchronized TrustOptions read() {
        Reading known = last;
        if (known != null && known.isFresh()) {
            return known.trust();
        }
        Set<X509Certificate> authorities = SystemAuthorities.read(System.getenv(), Path.of("/"));
        // Open connections are reused only with the same options.
        TrustOptions trust = known != null && known.authorities().equals(authorities)
                ? known.trust()
                : TrustOptions.wrap(SystemAuthorities.trusting(authorities));
        last = new Reading(authorities, trust, System.nanoTime());
        return trust;
    }
}
