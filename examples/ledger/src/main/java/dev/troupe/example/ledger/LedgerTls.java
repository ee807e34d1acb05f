package dev.troupe.example.ledger;

import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import scala.Option;

/**
 * Mutual TLS between the members. Each connection reads the pod's files anew, so a renewal needs no restart.
 *
 * <p>Pekko's RotatingKeysSSLEngineProvider does not fit: it trusts only the first CA of a file, and it reads the key and the certificate
 * separately, so it can get them from both sides of a renewal.
 */
public final class LedgerTls implements SSLEngineProvider {
    /** Pekko calls this constructor. */
    public LedgerTls(ActorSystem system) {}

    @Override
    public SSLEngine createServerSSLEngine(String hostname, int port) {
        SSLEngine engine = context().createSSLEngine(hostname, port);
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    @Override
    public SSLEngine createClientSSLEngine(String hostname, int port) {
        SSLEngine engine = context().createSSLEngine(hostname, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS"); // the certificate must have the member's address
        engine.setSSLParameters(parameters);
        return engine;
    }

    /** {@link SameAccountTrust} has checked the peer during the handshake. */
    @Override
    public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
        return Option.empty();
    }

    @Override
    public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
        return Option.empty();
    }

    private static SSLContext context() {
        try {
            PodIdentityFiles files = PodIdentityFiles.read();
            TrustManager trust =
                    new SameAccountTrust(files.anyPod(), files.chain().get(0));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(files.keyManagers(), new TrustManager[] {trust}, null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot read the pod's certificate", e);
        }
    }
}
