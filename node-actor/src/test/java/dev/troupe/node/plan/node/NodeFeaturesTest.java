package dev.troupe.node.plan.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.Scene;
import dev.troupe.node.plan.config.AppArmor;
import io.fabric8.kubernetes.api.model.AppArmorProfile;
import org.junit.jupiter.api.Test;

class NodeFeaturesTest {
    private static final NodeFeatures NONE = new NodeFeatures(false, false, false);
    private static final NodeFeatures ALL = new NodeFeatures(true, true, true);

    @Test
    void refusesStrictGroupsThatTheRuntimeCannotKeep() {
        Scene scene = new Scene("\"securityContext\":{\"supplementalGroupsPolicy\":\"Strict\"}");
        assertThat(NONE.refusal(scene.typed()))
                .isEqualTo(new PodWorkerState.Rejection(
                        "SupplementalGroupsPolicyNotSupported",
                        "SupplementalGroupsPolicy=Strict is not supported in this node"));
        assertThat(ALL.refusal(scene.typed())).isNull();
        assertThat(NONE.refusal(new Scene("\"securityContext\":{\"supplementalGroupsPolicy\":\"Merge\"}").typed()))
                .isNull();
    }

    @Test
    void refusesProfilesThatTheKernelDoesNotKnow() {
        Scene field = new Scene("\"securityContext\":{\"appArmorProfile\":{\"type\":\"RuntimeDefault\"}}");
        assertThat(NONE.refusal(field.typed()))
                .isEqualTo(new PodWorkerState.Rejection(
                        "AppArmor", "Cannot enforce AppArmor: AppArmor is not enabled on the host"));
        assertThat(ALL.refusal(field.typed())).isNull();
        assertThat(NONE.refusal(
                        new Scene("\"securityContext\":{\"appArmorProfile\":{\"type\":\"Unconfined\"}}").typed()))
                .isNull();
    }

    @Test
    void theOldAnnotationNamesAProfileToo() {
        Scene scene = Scene.pod();
        ((ObjectNode) scene.tree.path("metadata"))
                .putObject("annotations")
                .put("container.apparmor.security.beta.kubernetes.io/main", "localhost/mine");
        assertThat(NONE.refusal(scene.typed())).isNotNull();
        assertThat(AppArmor.profile(scene.typed(), scene.container("main")))
                .isEqualTo(new AppArmorProfile("mine", "Localhost"));
    }
}
