package dev.troupe.machine;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.troupe.host.network.NetworkNamespace;
import dev.troupe.multijvm.pod.Registry;
import dev.troupe.pki.CertificateAuthority;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** Stands in for Docker Hub on the network of a {@link StockMachine}, and has one image under all names. */
final class MockDockerHub implements AutoCloseable {
    private static final String NAME = "registry-1.docker.io";
    private static final String ADDRESS = "192.168.133.1";

    /** resolv.conf cannot name a port, so only systemd-resolved can ask this server. */
    private static final int DNS_PORT = 5300;

    private final CertificateAuthority authority = CertificateAuthority.create("Mock Docker Hub", Instant.now());
    private final HttpsServer server;
    private final Process dns;

    /** @param archive an OCI archive with the image */
    MockDockerHub(String lan, Path archive) throws IOException {
        server = NetworkNamespace.create(
                Path.of("/run/netns", lan), () -> HttpsServer.create(new InetSocketAddress(ADDRESS, 443), 0));
        server.setHttpsConfigurator(new HttpsConfigurator(authority
                .server(NAME, List.of(NAME), Instant.now())
                .tls(authority.self().certificate(), InstantSource.system())));
        Registry.serve(archive, server);
        dns = VirtualMachine.startNameServer(lan, DNS_PORT, NAME, ADDRESS);
    }

    /** Lets the machine trust it, and routes its domain to its name server, as a VPN does. */
    void announceTo(VirtualMachine vm) {
        vm.run("""
                echo '%s' >>/etc/ssl/certs/ca-certificates.crt
                mkdir -p /etc/systemd/resolved.conf.d
                printf '[Resolve]\\nDNS=%s:%d\\nDomains=~docker.io\\n' >/etc/systemd/resolved.conf.d/hub.conf
                systemctl restart systemd-resolved
                """.formatted(authority.self().certificatePem(), ADDRESS, DNS_PORT));
    }

    @Override
    public void close() {
        dns.destroy();
        server.stop(0);
    }
}
