package dev.troupe.example.ledger;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * Runs in a pod, connects to a member with that pod's certificate, and prints "refused" or the serial number of the member's
 * certificate. It trusts every pod, so only the member can refuse.
 */
public final class MemberProbe {
    private static final int ARTERY_PORT = 17355;

    private MemberProbe() {}

    /** @param arguments the member's address, and a result with which the program fails, so that its container tries again */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        String result = connect(arguments[0]);
        System.out.println(result);
        System.exit(result.equals(arguments[1]) ? 1 : 0);
    }

    private static String connect(String address) throws IOException, GeneralSecurityException {
        PodIdentityFiles files = PodIdentityFiles.read();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(files.keyManagers(), new TrustManager[] {files.anyPod()}, null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(address, ARTERY_PORT)) {
            // In TLS 1.3, a client ends its handshake before the server has checked it.
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            try {
                socket.startHandshake();
            } catch (IOException e) {
                return "refused: " + e;
            }
            return "serial " + ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
        }
    }
}
