package dev.troupe.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.protocol.history.KeptContent;
import dev.troupe.protocol.history.KeptSecret;
import dev.troupe.protocol.object.StoredObject;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who learns of kept Secrets and volumes, and who reads a kept Secret. */
final class RightsForKeptContentTest {
    private static final String NAMESPACE = "{'apiVersion':'v1','kind':'Namespace','metadata':{'name':'shop'}}";

    private ServerFixture server;
    private HttpClient stranger;
    private StoredObject namespace;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture(Instant::now, settings -> settings);
        stranger = server.client(null);
        allow("", "paths", "{'nonResourceURLs':['/troupe/*'],'verbs':['get']}");
        namespace = create(NAMESPACE);
    }

    @AfterEach
    void stop() {
        stranger.shutdownNow();
        server.close();
    }

    private StoredObject create(String text) {
        return server.cluster.put((ObjectNode) Json.read(text.replace('\'', '"')));
    }

    /** @param namespace empty for the whole cluster */
    private void allow(String namespace, String name, String rule) {
        String head = "{'apiVersion':'rbac.authorization.k8s.io/v1','kind':'%s','metadata':{'name':'%s'%s},";
        create(head.formatted("ClusterRole", name, "") + "'rules':[" + rule + "]}");
        create((namespace.isEmpty()
                        ? head.formatted("ClusterRoleBinding", name, "")
                        : head.formatted("RoleBinding", name, ",'namespace':'" + namespace + "'"))
                + "'roleRef':{'kind':'ClusterRole','name':'" + name + "'},'subjects':[{'kind':'User','name':'bob'}]}");
    }

    private void allowToList(String namespace) {
        allow(
                namespace,
                "list" + namespace,
                "{'apiGroups':[''],'resources':['secrets','persistentvolumeclaims'],'verbs':['list']}");
    }

    private String asBob(String path) throws Exception {
        return stranger.send(
                        server.request(path)
                                .header("Authorization", "Bearer " + ServerFixture.BOB_TOKEN)
                                .build(),
                        BodyHandlers.ofString())
                .body();
    }

    private List<JsonNode> kept() throws Exception {
        List<JsonNode> lines = asBob("/troupe/kept").lines().map(Json::read).toList();
        assertThat(lines.getFirst().has("secretsSeconds")).isTrue();
        return lines.subList(1, lines.size());
    }

    private String replay(StoredObject version) throws Exception {
        server.history.states.put(version.revision(), List.of(version));
        return asBob("/troupe/replay?at=" + version.revision());
    }

    private StoredObject secret() {
        return create(
                "{'apiVersion':'v1','kind':'Secret','metadata':{'namespace':'shop','name':'db'},'data':{'k':'T0xE'}}");
    }

    private void keep(StoredObject last, String deletedBy) {
        KeptSecret kept = new KeptSecret(
                last.key(),
                last.header().uid(),
                last.revision() + 1,
                last.revision(),
                deletedBy,
                Instant.EPOCH,
                Instant.EPOCH);
        server.history.kept = new KeptContent() {
            @Override
            public List<KeptSecret> secrets(String namespace) {
                return List.of(kept);
            }

            @Override
            public Optional<KeptSecret> secret(StoredObject version) {
                return Optional.of(kept);
            }
        };
    }

    @Test
    void theLastVersionIsForItsDeleterAndForReadersOfAllSecrets() throws Exception {
        StoredObject old = secret();
        StoredObject last =
                server.cluster.edit(old.key(), tree -> tree.putObject("data").put("k", "TkVX"));
        server.cluster.remove(last.key());
        keep(last, "bob");
        assertThat(kept()).isEmpty();
        assertThat(replay(last)).doesNotContain("\"db\"");

        allowToList("shop");
        assertThat(kept().getFirst().path("readable").asBoolean()).isTrue();
        assertThat(kept().getFirst().path("readableFrom").asLong()).isEqualTo(last.revision());
        assertThat(replay(last)).contains("TkVX");
        assertThat(replay(old)).contains("\"db\"").doesNotContain("T0xE");

        keep(last, "alice");
        assertThat(kept().getFirst().path("readable").asBoolean()).isFalse();
        assertThat(replay(last)).contains("\"db\"").doesNotContain("TkVX");

        allowToList("");
        assertThat(replay(last)).contains("TkVX");
        assertThat(replay(old)).doesNotContain("T0xE");
    }

    @Test
    void theOwnersOfALaterNamespaceLearnNothing() throws Exception {
        StoredObject secret = secret();
        server.cluster.remove(secret.key());
        keep(secret, "bob");
        create("""
            {'apiVersion':'v1','kind':'PersistentVolume','metadata':{'name':'pv','annotations':{
              'pv.kubernetes.io/provisioned-by':'local.troupe.dev','troupe.dev/namespace-uid':'%s',
              'troupe.dev/kept-since':'2026-01-01T00:00:00Z','troupe.dev/kept-until':'2026-01-02T00:00:00Z'}},
             'spec':{'persistentVolumeReclaimPolicy':'Delete','claimRef':{'namespace':'shop','name':'data','uid':'u'}},
             'status':{'phase':'Released'}}""".formatted(namespace.header().uid()));
        allowToList("shop");
        assertThat(kept()).extracting(line -> Json.text(line, "name")).containsExactly("db", "data");
        assertThat(kept().getLast().path("sameNamespace").asBoolean()).isTrue();

        server.cluster.erase(namespace.key());
        create(NAMESPACE);
        assertThat(kept()).isEmpty();
        assertThat(replay(secret)).doesNotContain("T0xE");

        allowToList("");
        JsonNode volume = kept().getLast();
        assertThat(volume.path("sameNamespace").asBoolean(true)).isFalse();
        assertThat(volume.path("mayAssign").asBoolean(true)).isFalse();
        assertThat(Json.text(volume, "until")).isEqualTo("2026-01-02T00:00:00Z");
    }
}
