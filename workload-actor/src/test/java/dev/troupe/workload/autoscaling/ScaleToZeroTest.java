package dev.troupe.workload.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.troupe.api.ApiException;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.metrics.MetricAdapters;
import dev.troupe.testkit.Builders;
import dev.troupe.workload.ControllerHarness;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An autoscaler with {@code minReplicas: 0} that follows a queue. Its one pod never becomes ready. */
class ScaleToZeroTest {
    private static final ResourceKey WORKER = new ResourceKey(Resources.DEPLOYMENTS, "default", "worker");
    private static final ResourceKey AUTOSCALER =
            new ResourceKey(Resources.HORIZONTAL_POD_AUTOSCALERS, "default", "worker");

    private final AtomicLong queued = new AtomicLong(1);
    private final ControllerHarness harness = new ControllerHarness(
            Resources.HORIZONTAL_POD_AUTOSCALERS,
            new AutoscalerController(
                    Kinds.builtIn(),
                    _ -> CompletableFuture.completedFuture(List.of()),
                    (_, _) -> CompletableFuture.completedFuture(
                            List.of(new MetricAdapters.Value("", queued.get() * 1000)))));

    @BeforeEach
    void start() {
        harness.cluster.create(Builders.deployment("default", "worker").replicas(1));
        harness.cluster.create(Builders.pod("default", "worker-0").label("app", "worker"));
        harness.create("""
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: worker, namespace: default}
                spec:
                  minReplicas: 0
                  maxReplicas: 5
                  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: worker}
                  metrics: [{type: External, external: {metric: {name: queue}, target: {type: Value, value: "1"}}}]
                  behavior: {scaleDown: {stabilizationWindowSeconds: 0}}
                """);
        harness.rest();
    }

    @AfterEach
    void stop() {
        harness.close();
    }

    /** Returns the replicas after one round with this length of the queue. */
    private int round(int length) {
        harness.rest();
        queued.set(length);
        harness.clock.advance(AutoscalerReconciler.INTERVAL);
        harness.rest();
        return harness.cluster.existing(WORKER).tree().at("/spec/replicas").asInt();
    }

    private JsonNode condition(String type) {
        return Conditions.find(harness.cluster.existing(AUTOSCALER).tree(), type);
    }

    private String reason(String type) {
        return Json.text(condition(type), "reason");
    }

    private void scale(int replicas) {
        harness.patch(WORKER, "{\"spec\":{\"replicas\":" + replicas + "}}");
    }

    private void refuseStatus() {
        harness.cluster.refuse(
                write -> write.key().equals(AUTOSCALER) ? ApiException.internal("the node is gone") : null);
    }

    private void failOver() {
        harness.cluster.refuse(_ -> null);
        harness.restart();
    }

    @Test
    void scalesToZeroAndBackAndWaitsForTheFirstPod() {
        assertThat(round(0)).isZero();
        assertThat(reason("ScaledToZero")).isEqualTo("ScaledToZero");
        assertThat(round(0)).isZero();
        long revision = harness.cluster.existing(AUTOSCALER).revision();
        assertThat(round(0)).isZero();
        assertThat(harness.cluster.existing(AUTOSCALER).revision()).isEqualTo(revision);
        assertThat(round(3)).isEqualTo(3);
        assertThat(reason("ScaledToZero")).isEqualTo("NotScaledToZero");
        assertThat(round(3)).as("no pod is ready").isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatAPersonHasScaledToZeroStaysThere(boolean wasScaledToZero) {
        if (wasScaledToZero) {
            assertThat(round(0)).isZero();
            scale(1);
        }
        scale(0);
        assertThat(round(3)).isZero();
        assertThat(reason("ScalingActive")).isEqualTo("ScalingDisabled");
        assertThat(reason("ScaledToZero")).isEqualTo("NotScaledToZero");
    }

    @Test
    void aFailoverBeforeTheStatusIsWrittenLeavesNothingStuck() {
        refuseStatus();
        assertThat(round(0)).isZero();
        assertThat(reason("ScaledToZero")).isEqualTo("NotScaledToZero");
        failOver();
        assertThat(round(0)).isZero();
        assertThat(reason("ScaledToZero")).isEqualTo("ScaledToZero");
        assertThat(round(2)).isEqualTo(2);
    }

    @Test
    void aTargetWithoutManagersIsScaledOnlyAfterTheConditionIsStored() {
        harness.cluster.edit(WORKER, tree -> Json.child(tree, "metadata").remove("managedFields"));
        refuseStatus();
        assertThat(round(0)).isEqualTo(1);
        assertThat(round(0)).isEqualTo(1);
        failOver();
        assertThat(round(0)).isZero();
        assertThat(round(2)).isEqualTo(2);
        scale(0);
        assertThat(round(2)).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{minReplicas: 1, metrics: null}",
                "{behavior: {scaleUp: {policies: [{type: Percent, value: 100, periodSeconds: 15}]}}}"
            })
    void leavesZeroAlsoWith(String spec) throws IOException {
        assertThat(round(0)).isZero();
        harness.patch(AUTOSCALER, new YAMLMapper().readTree("spec: " + spec).toString());
        assertThat(round(3)).isEqualTo(1);
    }

    @Test
    void reportsItsGeneration() {
        harness.patch(AUTOSCALER, "{\"spec\":{\"maxReplicas\":4}}");
        round(1);
        assertThat(harness.status(AUTOSCALER).path("observedGeneration").asInt())
                .isEqualTo(2);
    }
}
