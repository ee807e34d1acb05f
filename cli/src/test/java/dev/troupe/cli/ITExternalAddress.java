package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.view.NodeStatusView;
import dev.troupe.api.view.NodeView;
import dev.troupe.nodeprocess.WorkerServer;
import dev.troupe.pki.Identity;
import dev.troupe.pki.NodeIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two machines behind one router. */
class ITExternalAddress {
    private static final String ROUTER = "203.0.113.7";

    private static NodeStatusView status(FirstNode first, String node) throws Exception {
        Path pki = first.pki("k01");
        Identity administrator = Identity.read(pki.resolve("admin.crt"), pki.resolve("admin.key"));
        return NodeView.of(first.send(administrator, pki.resolve("ca.crt"), "GET", "/api/v1/nodes/" + node, ""))
                .status();
    }

    @Test
    void theNodesAndTheCertificateOfTheApiHaveIt() throws Exception {
        FirstNode first = new FirstNode("troupe.node.external-addresses = [" + ROUTER + "]");
        try {
            assertThat(NodeIdentity.addresses(
                            Identity.readCertificate(first.pki("k01").resolve("server.crt"))))
                    .contains(ROUTER);
            List<String> join = new ArrayList<>(first.initialized.commandThatBeginsWith("join"));
            join.add("--apiserver-advertise-address=127.0.0.2");
            join.add("--node-external-ip=" + ROUTER + ",2001:DB8:0::7");
            Terminal.Outcome joined = Terminal.run(first.machine("k02", join));
            assertThat(joined.exitCode()).as(joined.errors()).isZero();

            WorkerServer worker = WorkerServer.start(first.configuration("k02"));
            try {
                await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
                    assertThat(status(first, "k01").externalIPs()).containsExactly(ROUTER);
                    assertThat(status(first, "k02").externalIPs()).containsExactly(ROUTER, "2001:db8::7");
                });
                assertThat(status(first, "k02").internalIPs()).containsExactly("127.0.0.2");
            } finally {
                worker.stop();
            }
        } finally {
            first.close();
        }
    }
}
