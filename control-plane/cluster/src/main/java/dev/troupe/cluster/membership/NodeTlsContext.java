package dev.troupe.cluster.membership;

import dev.troupe.pki.Authorities;
import dev.troupe.pki.Identity;
import java.time.InstantSource;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * TLS with a node's certificate, as server and client, that trusts the cluster's CA only. A renewed certificate gets
 * its own context, so that sessions of the previous one are not resumed.
 */
public final class NodeTlsContext implements Supplier<SSLContext> {
    static final String PROTOCOL = "TLSv1.3";

    private final Supplier<Identity> identity;
    private final Authorities authorities;
    private final InstantSource clock;
    private volatile Made last;

    private record Made(Identity identity, SSLContext context) {}

    /**
     * @param identity returns the node's current certificate
     * @param clock the clock by which the certificates of other nodes are checked
     */
    public NodeTlsContext(Supplier<Identity> identity, Authorities authorities, InstantSource clock) {
        this.identity = identity;
        this.authorities = authorities;
        this.clock = clock;
        this.last = make(identity.get());
    }

    @Override
    public SSLContext get() {
        Identity current = identity.get();
        Made made = last;
        if (!made.identity().equals(current)) {
            synchronized (this) {
                made = last;
                if (!made.identity().equals(current)) {
                    made = make(current);
                    last = made;
                }
            }
        }
        return made.context();
    }

    private Made make(Identity node) {
        return new Made(node, node.tls(authorities, clock));
    }
}
