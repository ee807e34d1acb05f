package dev.troupe.apiserver.node;

import dev.troupe.authentication.ClientCertificates;
import dev.troupe.authorization.NodeAuthorizer;
import io.vertx.core.Future;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Checks the identity of the node at the other end of a TLS connection. */
public final class NodePeer {
    private NodePeer() {}

    /**
     * Whether a server is the expected node: other nodes of the cluster have certificates of the same CA.
     *
     * @param session a connection whose certificate has been verified with the CA
     */
    public static boolean isOf(@Nullable SSLSession session, String node) {
        try {
            return session != null
                    && session.getPeerCertificates()[0] instanceof X509Certificate certificate
                    && NodeAuthorizer.node(ClientCertificates.subject(certificate))
                            .equals(Optional.of(node));
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    /** As {@link #isOf}, for clients. */
    public static Future<Void> check(@Nullable SSLSession session, String node) {
        return isOf(session, node)
                ? Future.succeededFuture()
                : Future.failedFuture(
                        new SSLPeerUnverifiedException("the certificate does not belong to the node " + node));
    }
}
