package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.node.remote.CertificateRenewal;
import dev.troupe.node.remote.ControlNodeAddresses;
import dev.troupe.node.remote.ControlPlaneClient;
import dev.troupe.node.remote.WorkerLease;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Kubeconfig;
import dev.troupe.pki.WorkerIdentity;
import dev.troupe.protocol.node.LocalNodeLease;
import dev.troupe.testkit.ManualClock;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two years of a cluster with certificates for one year, in steps of 18 days; nothing is restarted. */
@Tag("thorough")
class CertificateYearTest {
    private static final Duration STEP = Duration.ofDays(18);
    private static final int STEPS = 42;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern DATA = Pattern.compile("client-(certificate|key)-data: (\\S+)");

    @TempDir
    private Path directory;

    /** The certificate that kubectl presents with that file. */
    private static Identity administrator(Path kubeconfig) {
        try {
            Matcher data = DATA.matcher(Files.readString(kubeconfig));
            String[] pems = data.results()
                    .map(found -> new String(Base64.getDecoder().decode(found.group(2)), StandardCharsets.US_ASCII))
                    .toArray(String[]::new);
            return Identity.parse(pems[0], pems[1]);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void assertAnswers(ControlNodesUnderTest control, Path kubeconfig, String url, String when)
            throws Exception {
        HttpClient kubectl = HttpClient.newBuilder()
                .sslContext(control.tls(() -> administrator(kubeconfig)).get())
                .build();
        try {
            HttpResponse<String> answer =
                    kubectl.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode()).as("%s: %s", when, answer.body()).isEqualTo(200);
        } finally {
            kubectl.shutdownNow();
        }
    }

    @Test
    void noRequestFailsWhileCertificatesAreRenewed() throws Exception {
        ManualClock clock = new ManualClock(Instant.now());
        try (ControlNodesUnderTest control = new ControlNodesUnderTest(directory, clock)) {
            List<String> addresses = List.of(control.start("c1"), control.start("c2"));
            control.startEndpoint("c3");
            Path kubeconfig = directory.resolve("admin.conf");
            Kubeconfig.write(kubeconfig, "year", "https://" + addresses.getFirst(), control.pki());
            List<ControlCertificates> nodes =
                    List.of(control.certificates("c1"), control.certificates("c2"), control.certificates("c3"));

            WorkerIdentity identity = control.worker("w1");
            ControlNodeAddresses servers = new ControlNodeAddresses(addresses, directory.resolve("control-nodes"));
            AtomicLong renewals = new AtomicLong();
            try (ControlPlaneClient plane = ControlPlaneClient.connect("w1", servers, control.tls(identity));
                    WorkerLease lease = WorkerLease.keep(
                            "w1",
                            new LocalNodeLease(System::nanoTime),
                            servers,
                            control.tls(identity),
                            Duration.ofMillis(50),
                            Duration.ofSeconds(10),
                            left -> renewals.incrementAndGet(),
                            Thread.ofPlatform().daemon())) {
                CertificateRenewal renewal =
                        new CertificateRenewal("w1", identity, control.pki().trusted(), plane);
                hears(control, plane, "first");
                int renewed = 0;
                for (int step = 0; step < STEPS; step++) {
                    clock.advance(STEP);
                    String when = "on " + clock.instant();
                    for (ControlCertificates node : nodes) {
                        node.renew();
                    }
                    for (String address : addresses) {
                        // Through the first one to the third one's endpoint: this uses all certificates between nodes.
                        String url = "https://" + address + "/api/v1/nodes/c3/proxy/healthz";
                        assertAnswers(control, kubeconfig, url, when);
                    }
                    if (renewal.renewIfDue(clock.instant()).join()) {
                        renewed++;
                        // The first message arrives on the old connection, which a new one then replaces.
                        hears(control, plane, "old-" + step);
                        hears(control, plane, "new-" + step);
                    }
                    await(when).atMost(TIMEOUT).until(() -> reads(plane, "first"));
                }
                assertThat(renewed).isEqualTo(2);
                long before = renewals.get();
                await().atMost(TIMEOUT).until(() -> renewals.get() > before + 2);
                assertThat(lease).isNotNull();
            }
        }
    }

    /**
     * False while the worker reconnects. It does so when the control node is silent for some seconds, as on a busy
     * machine; the new connection shows whether the certificates are valid.
     */
    private static boolean reads(ControlPlaneClient plane, String pod) {
        try {
            plane.objects()
                    .get(new ResourceKey("pods", "default", pod))
                    .toCompletableFuture()
                    .join();
            return true;
        } catch (ApiException | CompletionException failure) {
            if (Failures.cause(failure) instanceof ApiException refusal && refusal.code() == 503) {
                return false;
            }
            throw failure;
        }
    }

    private static void hears(ControlNodesUnderTest control, ControlPlaneClient plane, String pod) {
        control.createPod(pod, "w1");
        await("the worker hears of " + pod)
                .atMost(TIMEOUT)
                .until(() -> plane.feed()
                        .find(new ResourceKey("pods", "default", pod))
                        .isPresent());
    }
}
