package dev.troupe.cli.hardening;

import dev.troupe.pki.AuthorityTrust;
import dev.troupe.pki.Egress;
import dev.troupe.pki.client.RestClient;
import dev.troupe.pki.client.RestResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;

/** Connects to a node's ports without a certificate or token. */
public final class AnonymousClient {
    private static final String[] WEAK_SUITES = {
        "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
        "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384",
        "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
        "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA"
    };

    private final SSLContext tls;

    /** @param authority the cluster's CA, so that only the node's own ports are checked */
    public AnonymousClient(X509Certificate authority) {
        tls = Egress.context(new AuthorityTrust(authority, InstantSource.system()));
    }

    RestResponse get(URI server, String path) throws IOException {
        try (RestClient client =
                RestClient.builder(server, tls).timeout(AdminClient.TIMEOUT).build()) {
            return client.get(path).send();
        }
    }

    /** Whether a server accepts a weak cipher suite of TLS 1.2. */
    Finding ciphers(URI server) throws IOException {
        try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(server.getHost(), server.getPort())) {
            socket.setSoTimeout((int) AdminClient.TIMEOUT.toMillis());
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.setEnabledCipherSuites(WEAK_SUITES);
            socket.startHandshake();
            return Finding.failed(server + " accepts " + socket.getSession().getCipherSuite());
        } catch (SSLHandshakeException refused) {
            return Finding.passed(server + " refuses suites with CBC");
        }
    }

    /** Whether a server listens there. */
    boolean finds(String host, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), (int) AdminClient.TIMEOUT.toMillis());
            return true;
        } catch (IOException nobodyListens) {
            return false;
        }
    }
}
