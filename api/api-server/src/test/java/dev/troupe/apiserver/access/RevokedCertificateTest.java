package dev.troupe.apiserver.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WorkerFixture;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Pki;
import dev.troupe.pki.Revocation;
import dev.troupe.pki.RevocationList;
import dev.troupe.protocol.object.TroupeState;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests, watches and nodes after the revocation of a certificate. */
final class RevokedCertificateTest {
    private static final String PODS = "/api/v1/pods";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private ServerFixture server;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpClient client(Identity identity, HttpClient.Version version) throws Exception {
        return HttpClient.newBuilder()
                .sslContext(server.tls(identity))
                .version(version)
                .build();
    }

    private int status(HttpClient client) throws IOException, InterruptedException {
        return client.send(server.request(PODS).build(), BodyHandlers.discarding())
                .statusCode();
    }

    private void awaitRefusal(HttpClient client) {
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class) // a request on the connection that is being closed
                .untilAsserted(() -> assertThat(status(client)).isEqualTo(401));
    }

    private Identity administrator(String name, Instant issued) {
        return server.pki.authority().client(name, List.of(Pki.MASTERS), issued);
    }

    @Test
    void onlyAdministratorsGetInWhileTheListCannotBeRead() throws Exception {
        Identity user = server.pki.authority().client("carol", List.of(), Instant.now());
        try (HttpClient carol = client(user, HttpClient.Version.HTTP_1_1);
                HttpClient bob = client(administrator("bob", Instant.now()), HttpClient.Version.HTTP_1_1)) {
            assertThat(status(carol)).isEqualTo(403);

            server.cluster.damage(TroupeState.REVOKED_CERTIFICATES);

            assertThat(status(carol)).isEqualTo(401);
            assertThat(status(bob)).isEqualTo(200);
        }
    }

    @Test
    void openConnectionsAndWatchesEnd() throws Exception {
        for (HttpClient.Version version : HttpClient.Version.values()) {
            Identity lost = administrator("alice", Instant.now());
            try (HttpClient thief = client(lost, version);
                    HttpClient bob = client(administrator("bob", Instant.now()), version)) {
                assertThat(status(thief)).isEqualTo(200);
                assertThat(status(bob)).isEqualTo(200);
                InputStream watch = thief.send(
                                server.request(PODS + "?watch=true").build(), BodyHandlers.ofInputStream())
                        .body();
                Revocation revocation = Revocation.of(lost.certificate(), Instant.now());
                server.cluster.create(RevocationList.configMap(List.of(revocation)));
                await("the end of the watch").atMost(TIMEOUT).until(() -> ended(watch));
                awaitRefusal(thief);
                assertThat(status(bob)).isEqualTo(200);
                server.cluster.remove(RevocationList.KEY);
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(status(thief)).isEqualTo(200));
            }
        }
    }

    private static boolean ended(InputStream watch) {
        try {
            return watch.read() < 0;
        } catch (IOException closed) {
            return true;
        }
    }

    @Test
    void aUsersNewCertificateIsValid() throws Exception {
        Instant now = Instant.now();
        try (HttpClient before = client(administrator("alice", now.minusSeconds(60)), HttpClient.Version.HTTP_2);
                HttpClient after = client(administrator("alice", now.plusSeconds(1)), HttpClient.Version.HTTP_2)) {
            assertThat(status(before)).isEqualTo(200);
            server.cluster.create(RevocationList.configMap(List.of(new Revocation(null, "alice", now))));
            awaitRefusal(before);
            assertThat(status(after)).isEqualTo(200);
        }
    }

    /** Workers refuse revoked certificates on their own port. */
    @Test
    void workersReceiveTheList(@TempDir Path directory) throws Exception {
        server.cluster.create(RevocationList.configMap(List.of(new Revocation(null, "alice", Instant.now()))));
        try (WorkerFixture worker = new WorkerFixture(server, directory, "w1");
                WorkerFixture.Feed feed = worker.listen()) {
            String line = " configmaps/" + RevocationList.KEY.name();
            feed.until(("ADDED" + line)::equals);
            feed.until("SYNCED"::equals);
            server.cluster.edit(RevocationList.KEY, map -> map.set("data", Json.object()));
            feed.until(("MODIFIED" + line)::equals);
            server.cluster.remove(RevocationList.KEY);
            feed.until(("DELETED" + line)::equals);
        }
    }
}
