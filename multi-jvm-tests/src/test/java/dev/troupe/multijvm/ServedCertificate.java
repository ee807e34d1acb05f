package dev.troupe.multijvm;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** The certificate that a PostgreSQL server presents to new connections. */
public record ServedCertificate(URI database) {
    private static final int REQUEST_BYTES = 8;
    private static final int TLS_PLEASE = 80_877_103;

    /** For the database of a JDBC URL. */
    public static ServedCertificate of(String jdbcUrl) {
        return new ServedCertificate(URI.create(jdbcUrl.substring("jdbc:".length())));
    }

    /** When it expires. */
    public Instant end() throws IOException, GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {new TakesAll()}, null);
        try (Socket plain = new Socket(database.getHost(), database.getPort())) {
            DataOutputStream out = new DataOutputStream(plain.getOutputStream());
            out.writeInt(REQUEST_BYTES);
            out.writeInt(TLS_PLEASE);
            if (plain.getInputStream().read() != 'S') {
                throw new IOException(database + " does not speak TLS");
            }
            try (SSLSocket secure = (SSLSocket)
                    tls.getSocketFactory().createSocket(plain, database.getHost(), database.getPort(), true)) {
                secure.startHandshake();
                return ((X509Certificate) secure.getSession().getPeerCertificates()[0])
                        .getNotAfter()
                        .toInstant();
            }
        }
    }

    private static final class TakesAll implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
