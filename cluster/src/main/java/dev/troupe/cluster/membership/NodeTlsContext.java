package dev.troupe.cluster.membership;

import dev.troupe.pki.Identity;
import java.security.cert.X509Certificate;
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
    private final X509Certificate authority;
    private final InstantSource clock;
    private volatile Made last;

    private record Made(Identity identity, SSLContext context) {}

    /**
     * @param identity returns the node's current certificate
     * @param clock for the validity of others' certificates
     */
    public NodeTlsContext(Supplier<Identity> identity, X509Certificate authority, InstantSource clock) {
        this.identity = identity;
        this.authority = authority;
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
        return new Made(node, node.tls(authority, clock));
    }
}
