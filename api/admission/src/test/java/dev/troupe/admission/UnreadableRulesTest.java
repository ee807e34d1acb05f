package dev.troupe.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnreadableRulesTest {
    private static final UserInfo BOB = new UserInfo("bob", List.of());
    private static final ResourceKey POD = new ResourceKey(Resources.PODS, "shop", "web");

    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private int objects;

    @BeforeEach
    void createNamespaces() {
        for (String name : List.of("shop", "other")) {
            ObjectNode namespace = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
            namespace.putObject("metadata").put("name", name);
            cluster.put(namespace);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                Resources.MUTATING_WEBHOOKS,
                Resources.VALIDATING_WEBHOOKS,
                Resources.MUTATING_POLICIES,
                Resources.MUTATING_POLICY_BINDINGS,
                Resources.VALIDATING_POLICIES,
                Resources.VALIDATING_POLICY_BINDINGS
            })
    void anUnreadableHookLetsNoUserPastIt(String resource) {
        cluster.damage(ResourceKey.clusterScoped(resource, "rules"));

        assertThatThrownBy(() -> createConfigMap("shop", BOB))
                .hasMessageContaining(resource + "/rules is stored, but cannot be read");
        assertThatThrownBy(() -> TestChain.before(cluster, clock).connections().select(POD, "exec", BOB))
                .hasMessageContaining(resource + "/rules is stored, but cannot be read");
    }

    @Test
    void whatRunsGoesOnBesideAnUnreadableHook() {
        cluster.damage(ResourceKey.clusterScoped(Resources.VALIDATING_WEBHOOKS, "rules"));

        createConfigMap("shop", new UserInfo("alice", List.of(UserInfo.MASTERS)));
        createConfigMap("shop", UserInfo.controller("root-ca-cert-publisher"));
        create("coordination.k8s.io/v1", "Lease", "shop", BOB);
    }

    @ParameterizedTest
    @ValueSource(strings = {Resources.RESOURCE_QUOTAS, Resources.LIMIT_RANGES})
    void anUnreadableRuleOfANamespaceHoldsBackOnlyThatNamespace(String resource) {
        cluster.damage(new ResourceKey(resource, "shop", "rules"));

        createConfigMap("other", BOB);
        WriteOptions options = WriteOptions.internal(BOB, "test", clock.instant());
        assertThat(new UnreadableRules(cluster).check(new WriteRequest.Update(POD, "eviction", Json.object(), options)))
                .isCompleted();
        assertThatThrownBy(() -> createConfigMap("shop", BOB)).hasMessageContaining("cannot be read");
    }

    @Test
    void anotherUnreadableObjectHoldsBackNothing() {
        cluster.damage(new ResourceKey(Resources.SECRETS, "shop", "password"));

        createConfigMap("shop", BOB);
    }

    private void createConfigMap(String namespace, UserInfo caller) {
        create("v1", "ConfigMap", namespace, caller);
    }

    private void create(String apiVersion, String kind, String namespace, UserInfo caller) {
        objects++;
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", "object-" + objects).put("namespace", namespace);
        WriteOptions options = WriteOptions.internal(caller, "test", clock.instant());
        TestChain.before(cluster, clock)
                .write(new WriteRequest.Create(Builders.key(object), object, options))
                .toCompletableFuture()
                .join();
        assertThat(cluster.find(Builders.key(object))).isPresent();
    }
}
