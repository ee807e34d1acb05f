package dev.troupe.resource.rbac;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RbacStrategyTest {
    private static final UserInfo ALICE = new UserInfo("alice", List.of("system:authenticated"));
    private static final String PODS = "{\"apiGroups\":[\"\"],\"resources\":[\"pods\"],\"verbs\":[\"get\"]}";
    private static final String ALL = "{\"apiGroups\":[\"*\"],\"resources\":[\"*\"],\"verbs\":[\"*\"]}";

    private final InMemoryCluster cluster = new InMemoryCluster(new ManualClock());
    private final RbacStrategy strategy = new RbacStrategy(new RbacIndex(cluster));

    /** Alice may read pods, and change all roles and bindings. */
    @BeforeEach
    void bind() {
        cluster.create(role("reader", PODS));
        cluster.create(binding("reader"));
    }

    private static ObjectNode object(String kind, String name) {
        ObjectNode object =
                Json.object().put("apiVersion", "rbac.authorization.k8s.io/v1").put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }

    private static ObjectNode role(String name, String rule) {
        ObjectNode role = object("ClusterRole", name);
        role.putArray("rules").add(Json.read(rule));
        return role;
    }

    private static ObjectNode binding(String role) {
        ObjectNode binding = object("ClusterRoleBinding", role);
        binding.putObject("roleRef").put("kind", "ClusterRole").put("name", role);
        binding.putArray("subjects").addObject().put("kind", "User").put("name", "alice");
        return binding;
    }

    private void change(ObjectNode before, Consumer<ObjectNode> change) {
        ObjectNode next = before.deepCopy();
        change.accept(next);
        strategy.authorize(
                ALICE, StoredObject.of(Builders.key(before), before).at(7), StoredObject.of(Builders.key(next), next));
    }

    private static Consumer<ObjectNode> label() {
        return role -> Json.child(Json.child(role, "metadata"), "labels")
                .put("rbac.authorization.k8s.io/aggregate-to-view", "true");
    }

    @Test
    void aLabelThatGivesRulesToOthersNeedsTheseRights() {
        assertThatThrownBy(() -> change(role("cluster-admin", ALL), label()))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("is attempting to grant RBAC permissions not currently held");
        assertThatCode(() -> change(role("reader", PODS), label())).doesNotThrowAnyException();
    }

    @Test
    void theFieldsOfTheGarbageCollectorNeedNoRights() {
        assertThatCode(() -> change(role("cluster-admin", ALL), role -> {
                    ObjectNode metadata = Json.child(role, "metadata");
                    metadata.putArray("finalizers").add("example.com/wait");
                    metadata.putArray("ownerReferences").addObject().put("name", "x");
                    metadata.putArray("managedFields").addObject().put("manager", "x");
                }))
                .doesNotThrowAnyException();
    }

    @Test
    void aRoleThatCollectedRulesIsForAdministrators() {
        ObjectNode collecting = role("view", PODS);
        collecting
                .putObject("aggregationRule")
                .putArray("clusterRoleSelectors")
                .addObject()
                .putObject("matchLabels")
                .put("a", "b");
        assertThatThrownBy(() -> change(collecting, role -> role.remove("aggregationRule")))
                .hasMessageContaining("must have cluster-admin privileges to use the aggregationRule");
    }

    @Test
    void bindingsNeedTheRightsOfTheirRole() {
        cluster.create(role("cluster-admin", ALL));
        assertThatThrownBy(() -> change(binding("cluster-admin"), label()))
                .hasMessageContaining("is attempting to grant RBAC permissions not currently held");
        assertThatCode(() -> change(binding("reader"), label())).doesNotThrowAnyException();
    }

    @Test
    void aRuleWithTooManyCombinationsIsNotExpanded() {
        ObjectNode rule = Json.object();
        for (String list : List.of("verbs", "apiGroups", "resources", "resourceNames")) {
            IntStream.range(0, 20).forEach(i -> rule.withArrayProperty(list).add("a" + i));
        }
        assertThatThrownBy(() -> change(role("wide", rule.toString()), label()))
                .hasMessageContaining("more than 100000 combinations");
    }
}
