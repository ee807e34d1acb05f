package dev.troupe.apiserver.access;

import static dev.troupe.apiserver.access.CertificateKind.accepted;
import static dev.troupe.apiserver.access.CertificateKind.refused;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.admission.certificate.PodCertificateRequestStrategy;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WorkerFixture;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Pem;
import dev.troupe.pki.SigningRequest;
import dev.troupe.protocol.pod.MirrorPods;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.PodBuilder;
import dev.troupe.testkit.StandInSigner;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PodCertificateRequests at the API server: their rules, and what signers and nodes may do. */
final class PodCertificateApiTest {
    private static final String REQUESTS = CertificateKind.GROUP + "/v1/namespaces/default/podcertificaterequests";
    private static final String STATUS = REQUESTS + "/a/status";
    private static final String SIGNER = "example.com/one";

    private final ManualClock clock = new ManualClock(Instant.now().truncatedTo(ChronoUnit.SECONDS));
    private final SigningRequest stub = SigningRequest.create("ignored", List.of());
    private final ObjectNode request =
            Json.object().put("apiVersion", "certificates.k8s.io/v1").put("kind", "PodCertificateRequest");
    private ServerFixture server;
    private CertificateKind requests;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture(clock, settings -> settings);
        server.cluster.use(Resources.POD_CERTIFICATE_REQUESTS, new PodCertificateRequestStrategy(server.ports.roles()));
        requests = new CertificateKind(server, REQUESTS);
        request.putObject("metadata").put("name", "a");
        request.putObject("spec")
                .put("signerName", SIGNER)
                .put("podName", "web")
                .put("podUID", uidOf(pod("web", "w1").tree()))
                .put("serviceAccountName", "default")
                .put("serviceAccountUID", uidOf(WorkerFixture.object("ServiceAccount", "default", "default")))
                .put("nodeName", "w1")
                .put("nodeUID", uidOf(Builders.node("w1").tree()))
                .put("stubPKCS10Request", stub.pem().replaceAll("-----.*-----|\n", ""));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String uidOf(ObjectNode object) {
        return server.cluster.put(object).header().uid();
    }

    private static PodBuilder pod(String name, String node) {
        PodBuilder pod = Builders.pod("default", name).onNode(node);
        ObjectNode volume = pod.spec()
                .put("serviceAccountName", "default")
                .putArray("volumes")
                .addObject()
                .put("name", "tls");
        volume.putObject("projected")
                .putArray("sources")
                .addObject()
                .putObject("podCertificate")
                .put("signerName", SIGNER);
        return pod;
    }

    private String with(Consumer<ObjectNode> change) {
        ObjectNode changed = request.deepCopy();
        change.accept(Json.child(changed, "spec"));
        return changed.toString();
    }

    private ObjectNode answer(String type) {
        ObjectNode status = Json.object();
        Conditions.set(status, type, true, clock.instant())
                .put("reason", "Test")
                .put("message", "test");
        return status;
    }

    private ObjectNode issued(PublicKey key, int startMinutes, int lifeMinutes) {
        Instant start = clock.instant().plus(Duration.ofMinutes(startMinutes));
        Instant end = start.plus(Duration.ofMinutes(lifeMinutes));
        X509Certificate leaf = server.pki.authority().pod(key, "a", "spiffe://a/b", List.of(), start, end);
        return answer("Issued")
                .put("certificateChain", Pem.certificate(leaf) + StandInSigner.NAMELESS_CA)
                .put("notBefore", Timestamps.format(start))
                .put("beginRefreshAt", Timestamps.format(start.plus(Duration.ofMinutes(15))))
                .put("notAfter", Timestamps.format(end));
    }

    private ObjectNode issued() {
        return issued(stub.keys().getPublic(), -1, 60);
    }

    private HttpResponse<String> patch(ObjectNode status) throws Exception {
        return server.patch(STATUS, CertificateKind.MERGE, "{\"status\": " + status + '}');
    }

    @Test
    void supportsAllOperations() throws Exception {
        requests.checkDiscovery("podcertificaterequests", "podcertificaterequests/status");
        requests.checkOperations(request);
    }

    @Test
    void theStatusTakesAnUpdateAndEachTypeOfPatch() throws Exception {
        ObjectNode status = issued();
        ObjectNode patch = request.deepCopy().without("spec");
        patch.set("status", status);
        ArrayNode additions = Json.array();
        status.forEachEntry((field, value) -> additions
                .addObject()
                .put("op", "add")
                .put("path", "/status/" + field)
                .set("value", value));
        for (String type :
                List.of("merge-patch+json", "strategic-merge-patch+json", "apply-patch+yaml", "json-patch+json")) {
            accepted(server.post(REQUESTS, request.toString()));
            JsonNode body = type.startsWith("json") ? additions : patch;
            accepted(server.patch(STATUS + "?fieldManager=test", "application/" + type, body.toString()));
            assertThat(server.json(STATUS).path("status")).isEqualTo(status);
            accepted(server.delete(REQUESTS + "/a"));
        }
        ObjectNode created = (ObjectNode) accepted(server.post(REQUESTS, request.toString()));
        JsonNode updated =
                accepted(server.put(STATUS, created.set("status", status).toString()));
        assertThat(updated.path("status")).isEqualTo(status);
        assertThat(requests.inProtobuf(STATUS, "PodCertificateRequest")).isEqualTo(updated);
        assertThat(requests.rows("spec.podName=web"))
                .containsExactly(List.of("a", "web", "default", "w1", SIGNER, "Issued", "<none>"));
    }

    private String refusal(Consumer<ObjectNode> change) throws Exception {
        return refused(422, server.post(REQUESTS, with(change)));
    }

    @Test
    void theSpecIsCheckedAndStays() throws Exception {
        assertThat(refusal(spec -> spec.put("maxExpirationSeconds", 3599)))
                .contains("must be in the range [3600, 7862400]");
        assertThat(refusal(spec -> spec.put("signerName", "kubernetes.io/a").put("maxExpirationSeconds", 86_401)))
                .contains("must be in the range [3600, 86400]");
        assertThat(refusal(spec -> spec.remove("podUID")))
                .contains("spec.podUID: Invalid value: \"\": must not be empty");
        assertThat(refusal(spec -> spec.putObject("unverifiedUserAnnotations").put("a", "b")))
                .contains("must be a domain-prefixed key");
        assertThat(refusal(spec -> spec.put("stubPKCS10Request", "AAAA"))).contains("must be a valid PKCS#10 CSR");
        assertThat(refusal(spec -> spec.put("stubPKCS10Request", new byte[10_241])))
                .contains("may not be more than 10240 bytes");

        JsonNode created = accepted(server.post(REQUESTS, request.toString()));
        assertThat(created.at("/spec/maxExpirationSeconds").asInt()).isEqualTo(86_400);
        assertThat(refused(
                        422, server.patch(REQUESTS + "/a", CertificateKind.MERGE, "{\"spec\": {\"podName\": \"b\"}}")))
                .contains("field is immutable");
    }

    @Test
    void anAnswerFitsTheRequestAndStays() throws Exception {
        accepted(server.post(REQUESTS, request.toString()));
        PublicKey key = stub.keys().getPublic();
        Map<ObjectNode, String> errors = Map.of(
                issued(CertificateAuthority.newKeys().getPublic(), 0, 60), "was not issued to the requested public key",
                issued(key, -6, 60), "within 5 minutes",
                issued(key, 0, 59), "lifetime must be >= 1 hour",
                issued(key, 0, 24 * 60 + 1), "lifetime must be <= spec.maxExpirationSeconds (86400)",
                issued().put("notAfter", "2999-01-01T00:00:00Z"), "the NotAfter time encoded in the leaf certificate",
                issued().put("beginRefreshAt", "2999-01-01T00:00:00Z"), "at least 10 minutes before status.notAfter",
                answer("Issued"), "must contain at least one certificate",
                answer("Approved"), "Unsupported value: \"Approved\"",
                answer("Denied").put("certificateChain", "a"), "non-condition status fields must be empty",
                issued().without("conditions"), "status is immutable unless transitioning");
        for (Map.Entry<ObjectNode, String> error : errors.entrySet()) {
            assertThat(refused(422, patch(error.getKey()))).contains(error.getValue());
        }
        accepted(patch(answer("Denied")));
        assertThat(refused(422, patch(issued()))).contains("immutable after PodCertificateRequest is issued");
    }

    @Test
    void anAnswerNeedsTheVerbSign() throws Exception {
        accepted(server.post(REQUESTS, request.toString()));
        requests.grant("ann", "patch", "podcertificaterequests/status");
        String answer = "{\"status\": " + issued() + '}';
        assertThat(refused(422, requests.sendAs("ann", "PATCH", STATUS, answer)))
                .contains("User \"ann\" is not permitted to \"sign\" for signer \"example.com/one\"");
        requests.grant("ann", "sign", "signers", SIGNER);
        accepted(requests.sendAs("ann", "PATCH", STATUS, answer));
    }

    private HttpResponse<String> ask(WorkerFixture worker, Consumer<ObjectNode> change) throws Exception {
        return worker.send("POST", REQUESTS + "?dryRun=All", "application/json", with(change));
    }

    @Test
    void aNodeAsksOnlyForWhatItsPodsMount(@TempDir Path directory) throws Exception {
        String far = uidOf(pod("far", "w2").tree());
        String mirror =
                uidOf(pod("mirror", "w1").annotation(MirrorPods.ANNOTATION, "a").tree());
        try (WorkerFixture worker = new WorkerFixture(server, directory, "w1")) {
            accepted(ask(worker, _ -> {}));
            assertThat(refused(403, ask(worker, spec -> spec.put("nodeName", "w2"))))
                    .contains("not the requesting node");
            assertThat(refused(
                            403, ask(worker, spec -> spec.put("podName", "far").put("podUID", far))))
                    .contains("is not running on node");
            assertThat(refused(
                            403,
                            ask(worker, spec -> spec.put("podName", "mirror").put("podUID", mirror))))
                    .contains("is a mirror pod");
            assertThat(refused(403, ask(worker, spec -> spec.put("serviceAccountName", "other"))))
                    .contains("differs from running pod");
            for (String field : List.of("nodeUID", "podUID", "serviceAccountUID")) {
                assertThat(refused(500, ask(worker, spec -> spec.put(field, "other"))))
                        .contains("does not exist with the UID");
            }

            Consumer<ObjectNode> otherSigner = spec -> spec.put("signerName", "example.com/two");
            assertThat(refused(403, ask(worker, otherSigner))).contains("does not mount a podCertificate");
            requests.grant("system:node:w1", "request-podcertificate-signer", "example.com:two", "default");
            accepted(ask(worker, otherSigner));
        }
    }

    @Test
    void aNodeReadsOnlyItsOwnRequests(@TempDir Path directory) throws Exception {
        accepted(server.post(REQUESTS, with(spec -> spec.put("nodeName", "w2"))));
        Json.child(request, "metadata").put("name", "own");
        try (WorkerFixture worker = new WorkerFixture(server, directory, "w1");
                WorkerFixture.Feed feed = worker.listen()) {
            accepted(worker.send("POST", REQUESTS, "application/json", request.toString()));
            assertThat(feed.until(text -> text.contains("podcertificaterequests"))
                            .at("/object/metadata/name")
                            .asText())
                    .isEqualTo("own");
            accepted(worker.get(REQUESTS + "/own"));
            accepted(worker.get(REQUESTS + "?fieldSelector=spec.nodeName=w1"));
            refused(403, worker.get(REQUESTS + "/a"));
            refused(403, worker.get(REQUESTS));
            refused(403, worker.merge(REQUESTS + "/own/status", "{}"));
        }
    }
}
