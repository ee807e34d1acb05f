package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.history.KeepTimes;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What add-ons delete comes back with its content, in a cluster that keeps nothing else. */
class ITUndoOfAddOns {
    private static final String SECRET =
            "{apiVersion: v1, kind: Secret, metadata: {name: %s, namespace: %s, ownerReferences: [%s]}, stringData: {k: six}}";

    @Test
    void aNamespaceStaysAndAPrunedOwnerComesBackWithSecretsAndVolumes() throws Exception {
        try (UndoCluster cluster = new UndoCluster("troupe.keep-deleted.secrets=0s")) {
            UndoCluster.User admin = cluster.admin;
            ObjectMetaView node = ObjectMetaView.of(admin.get("Node", "", "k01").body());
            assertThat(node.annotation(KeepTimes.SECRETS_ANNOTATION)).isEqualTo("0");
            assertThat(node.annotation(KeepTimes.VOLUMES_ANNOTATION))
                    .as("a time that is not set")
                    .isEmpty();
            Path file = Files.createDirectory(cluster.node.etc("k01").resolve("manifests"))
                    .resolve("shop.yaml");
            Files.writeString(file, """
                    {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
                    ---
                    {apiVersion: v1, kind: ConfigMap, metadata: {name: owner}}""");
            await().atMost(UndoCluster.TIMEOUT)
                    .until(() -> admin.get("ConfigMap", "default", "owner").ok());
            String owner = ObjectMetaView.of(
                            admin.get("ConfigMap", "default", "owner").body())
                    .uid();
            admin.apply(
                    "test",
                    SECRET.formatted(
                            "owned", "default", "{apiVersion: v1, kind: ConfigMap, name: owner, uid: " + owner + '}'));
            admin.apply("test", SECRET.formatted("other", "default", ""));
            admin.apply("test", SECRET.formatted("db", "shop", ""));
            admin.apply("test", """
                    {apiVersion: v1, kind: PersistentVolumeClaim,
                     metadata: {name: data, namespace: default, annotations: {volume.kubernetes.io/selected-node: k01},
                      ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: %s}]},
                     spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}""".formatted(owner));
            String volume = boundVolume(admin);
            long before = cluster.now();

            Files.delete(file);
            admin.awaitGone("PersistentVolumeClaim", "default", "data");
            admin.awaitGone("Secret", "default", "owned");
            admin.delete("Secret", "default", "other");
            assertThat(admin.api.get("/troupe/kept").send().text())
                    .contains("\"owned\"")
                    .doesNotContain("\"other\"");

            Terminal.Outcome undone = admin.undo("-n default --exclude secret/other --yes --to " + before);
            assertThat(undone.exitCode()).as(undone.output() + undone.errors()).isZero();
            assertThat(admin.get("Secret", "shop", "db").body().at("/data/k").asText())
                    .isEqualTo("c2l4");
            assertThat(admin.get("Secret", "default", "owned")
                            .body()
                            .at("/data/k")
                            .asText())
                    .isEqualTo("c2l4");
            assertThat(boundVolume(admin)).isEqualTo(volume);
        }
    }

    private static String boundVolume(UndoCluster.User admin) {
        JsonNode claim = await().atMost(UndoCluster.TIMEOUT)
                .until(
                        () -> admin.get("PersistentVolumeClaim", "default", "data")
                                .body(),
                        found -> found.at("/status/phase").asText().equals("Bound"));
        return claim.at("/spec/volumeName").asText();
    }
}
