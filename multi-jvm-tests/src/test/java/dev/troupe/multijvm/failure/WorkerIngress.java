package dev.troupe.multijvm.failure;

import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Egress;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Pem;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** How requests reach pods of workers: by the Ingress proxy of each node, and by the API server. */
public final class WorkerIngress {
    private static final String HOST = "shop.example";
    private static final String PAGE = "Welcome to nginx!\n";
    private static final int HTTP = 80;
    private static final int HTTPS = 443;
    private static final int TIMEOUT_MILLIS = 20_000;

    private final ClusterUnderTest cluster;
    private final Kubectl kubectl;

    WorkerIngress(ClusterUnderTest cluster, Kubectl kubectl) {
        this.cluster = cluster;
        this.kubectl = kubectl;
    }

    void ingress() throws Exception {
        kubectl.run("run", "shop", "--image=nginx:1.14.2", "--port=80", "--expose");
        kubectl.run("create", "ingress", "shop", "--rule=" + HOST + "/*=shop:80,tls=shop-certificate");
        kubectl.run("wait", "--for=condition=Ready", "pod/shop", "--timeout=150s");
        assertThat(kubectl.run("get", "ingress", "shop", "-o", "jsonpath={.spec.ingressClassName}"))
                .isEqualTo("troupe");
        List<String> nodes = List.of("node-1", "node-2", "node-3");
        for (String node : nodes) {
            awaitTrue(
                    node + " serves the Ingress", () -> page(plain(node), HOST).equals("200 " + PAGE));
            assertThat(page(plain(node), "other.example")).startsWith("404 ");
        }
        awaitTrue(
                "the Ingress tells where it is served",
                () -> kubectl.run("get", "ingress", "shop", "-o", "jsonpath={.status.loadBalancer.ingress[*].ip}")
                        .equals(String.join(
                                " ", nodes.stream().map(cluster::address).toList())));
        certificate();
        ownCertificate();
        apiProxy();
        kubectl.run("delete", "ingress", "shop");
        for (String node : nodes) {
            awaitTrue(node + " closes the port after the last Ingress", () -> isClosed(node));
        }
        kubectl.run("delete", "pod,service,secret", "--now", "shop", "shop-certificate", "--ignore-not-found");
    }

    /** A worker receives the Secret that the Ingress names, and presents its certificate as soon as it exists. */
    private void certificate() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create("test", Instant.now());
        Identity identity = authority.server(HOST, List.of(HOST), Instant.now());
        Path certificate = Files.writeString(cluster.directory().resolve("shop.crt"), identity.certificatePem());
        Path key = Files.writeString(cluster.directory().resolve("shop.key"), identity.keyPem());
        kubectl.run("create", "secret", "tls", "shop-certificate", "--cert=" + certificate, "--key=" + key);
        SSLContext trusting = trusting(authority);
        awaitTrue(
                "a worker shows the Secret's certificate",
                () -> page(secure("node-2", HOST, trusting), HOST).equals("200 " + PAGE));
    }

    /** An Ingress without a Secret asks for a certificate, and a worker presents one of the cluster's CA. */
    private void ownCertificate() throws Exception {
        String host = "shop.internal";
        kubectl.run("create", "ingress", "own", "--rule=" + host + "/*=shop:80", "--annotation=troupe.dev/issuer=auto");
        String authority = kubectl.run(
                "get", "-n", "kube-public", "configmap", "troupe-ingress-ca", "-o", "jsonpath={.data.ca\\.crt}");
        SSLContext trusting;
        try (HttpClient client =
                Egress.ofProcess().client(Pem.parseCertificates(authority)).build()) {
            trusting = client.sslContext();
        }
        awaitTrue(
                "a worker shows a certificate of the cluster's CA",
                () -> page(secure("node-2", host, trusting), host).equals("200 " + PAGE));
        kubectl.run("delete", "ingress/own", "secret/own-troupe-tls");
    }

    private void apiProxy() {
        for (String path : List.of("services/shop:80/proxy/", "services/shop/proxy/", "pods/shop:80/proxy/")) {
            assertThat(kubectl.run("get", "--raw", "/api/v1/namespaces/default/" + path))
                    .as(path)
                    .isEqualTo(PAGE);
        }
        assertThat(kubectl.attempt("", "get", "--raw", "/api/v1/namespaces/default/services/shop:81/proxy/")
                        .err())
                .contains("ServiceUnavailable", "no service port 81 found");
    }

    private boolean isClosed(String node) throws IOException {
        try (Socket open = plain(node)) {
            return !open.isConnected();
        } catch (ConnectException refused) {
            return true;
        }
    }

    private Socket plain(String node) throws IOException {
        return new Socket(cluster.address(node), HTTP);
    }

    private Socket secure(String node, String host, SSLContext context) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(cluster.address(node), HTTPS);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(host)));
        parameters.setEndpointIdentificationAlgorithm("");
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static SSLContext trusting(CertificateAuthority authority) throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", authority.self().certificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    /** The status and the page. */
    public static String page(Socket socket, String host) throws IOException {
        try (socket) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream()
                    .write(("GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            String all = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return all.substring(9, 12) + " " + all.substring(all.indexOf("\r\n\r\n") + 4);
        }
    }
}
