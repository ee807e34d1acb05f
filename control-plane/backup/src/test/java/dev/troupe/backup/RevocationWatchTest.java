package dev.troupe.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RevocationWatchTest {
    private final InMemoryCluster cluster = new InMemoryCluster(new ManualClock());

    private ResourceKey put(String version, String kind, String name, String fields) {
        ObjectNode object = (ObjectNode) Json.read('{' + fields + '}');
        object.put("apiVersion", version).put("kind", kind);
        object.putObject("metadata").put("namespace", "kube-system").put("name", name);
        return cluster.put(object).key();
    }

    @Test
    void noticesWhatTakesAccessAwayAndNothingElse() {
        ResourceKey binding = put("rbac.authorization.k8s.io/v1", "RoleBinding", "team", """
                "roleRef": {"kind": "Role", "name": "edit"}, "subjects": [{"kind": "User", "name": "alice"}]""");
        ResourceKey role = put("rbac.authorization.k8s.io/v1", "Role", "edit", """
                "rules": [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get"]}]""");
        List<Long> noticed = new ArrayList<>();
        try (RevocationWatch watch = new RevocationWatch(cluster)) {
            watch.start(() -> noticed.add(watch.latest()));
            cluster.edit(
                    binding,
                    tree -> tree.withArray("subjects")
                            .addObject()
                            .put("kind", "User")
                            .put("name", "bob"));
            cluster.delete(put("v1", "Secret", "password", ""));
            cluster.delete(put("v1", "ConfigMap", "settings", ""));
            assertThat(noticed).isEmpty();

            long removal = cluster.edit(
                            binding, tree -> tree.withArray("subjects").remove(0))
                    .revision();
            assertThat(noticed).containsExactly(removal);
            cluster.edit(role, tree -> tree.remove("rules"));
            cluster.delete(binding);
            cluster.delete(put("v1", "Secret", "bootstrap-token-aaaaaa", ""));
            cluster.delete(put("v1", "Secret", "troupe-service-account-keys", ""));
            put("v1", "ConfigMap", "troupe-revoked-certificates", "");
            assertThat(noticed).hasSize(6).endsWith(cluster.head());
        }
    }
}
