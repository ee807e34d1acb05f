package dev.troupe.multijvm.failure;

import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.cli.local.LocalDatabase;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.multijvm.ServedCertificate;
import dev.troupe.multijvm.SeveralNodes;
import dev.troupe.nodeprocess.settings.NodeFile;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The certificate of the database that a local cluster's nodes share. */
@OwnCluster
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ITDatabaseCertificate {
    private static final Duration LIFE = Duration.ofDays(365);

    @Test
    void isRenewedWhileNodesUseTheDatabase() throws Exception {
        try (ClusterUnderTest cluster = ClusterUnderTest.startWithSharedDatabase(2)) {
            Path directory = cluster.directory();
            Path pki = ClusterDirectory.of(directory).pki();
            CertificateAuthority authority =
                    new CertificateAuthority(Identity.read(pki.resolve("ca.crt"), pki.resolve("ca.key")));
            ServedCertificate served = ServedCertificate.of(
                    NodeFile.settings(directory.resolve("node-1/node.conf")).getString("troupe.persistence.database"));
            Instant now = Instant.now();
            Files.delete(directory.resolve("database/server.crt"));
            LocalDatabase.renewCertificate(directory, authority, now.minus(LIFE).plus(Duration.ofDays(10)));
            awaitTrue("one that ends soon", () -> served.end().isBefore(now.plus(Duration.ofDays(30))));

            LocalDatabase.renewCertificate(directory, authority, now);

            awaitTrue("a new one", () -> served.end().isAfter(now.plus(Duration.ofDays(300))));
            Api api = Api.of(cluster.kubeconfig(), SeveralNodes.TIMEOUT);
            assertThat(api.post("/api/v1/namespaces/default/configmaps", "{\"metadata\":{\"name\":\"a\"}}")
                            .code())
                    .isEqualTo(201);
        }
    }
}
