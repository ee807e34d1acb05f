package dev.troupe.history.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WrittenHistory;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.Disruption;
import dev.troupe.testkit.Builders;
import org.junit.jupiter.api.Test;

/** The buttons of an object announce only what happens. */
class ITWebPageActions extends PageInBrowser {
    private static final String APPS = "/apis/apps/v1/namespaces/default/";
    private static final String CANNOT_CONFIRM =
            "document.querySelector('dialog [type=submit]').ariaDisabled === 'true'";

    private void create(String path, String yaml) throws Exception {
        assertThat(server.post(path, WrittenHistory.yaml(yaml).toString()).statusCode())
                .isEqualTo(201);
    }

    private void createWorkload(String resource, String setting) throws Exception {
        create(APPS + resource, """
                {metadata: {name: web}, spec: {%s, selector: {matchLabels: {app: web}}, template: {
                 metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: busybox}]}}}}""".formatted(setting));
    }

    @Test
    void aDrainNamesItsBudgetOutlastsBackAndStopsAtAnUncordon() throws Exception {
        // The controller of budgets does not run here.
        server.cluster.refuse(request -> request instanceof WriteRequest.Update update
                        && update.subresource().equals(Disruption.SUBRESOURCE)
                ? Disruption.refusal("The disruption budget guard needs 1 healthy pods")
                : null);
        server.cluster.create(Builders.node(ServerFixture.NODE));
        ObjectNode pod = pod("web");
        pod.withObject("/spec").put("terminationGracePeriodSeconds", 0);
        server.cluster.create(pod);
        create(
                "/apis/policy/v1/namespaces/default/poddisruptionbudgets",
                "{metadata: {name: guard}, spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}");
        open("#/k/nodes");
        awaitRows(ServerFixture.NODE);
        go("#/k/nodes/-/" + ServerFixture.NODE);
        browser.click("Drain");
        browser.awaitText("nothing will replace it");
        browser.evaluate("document.querySelector('dialog [type=checkbox]').click()");
        browser.click("Drain");
        browser.awaitText("Blocked default/web The disruption budget guard needs 1 healthy pods");

        browser.evaluate("history.back()");
        awaitRows(ServerFixture.NODE);
        assertThat(browser.text()).contains("Draining Node " + ServerFixture.NODE);

        server.patch(
                "/api/v1/nodes/" + ServerFixture.NODE,
                "application/merge-patch+json",
                "{\"spec\": {\"unschedulable\": null}}");
        browser.awaitText("Somebody has uncordoned the node, so the drain has stopped.");
        assertThat(browser.text()).contains("is not drained").doesNotContain("stays cordoned");
        assertThat(server.get("/api/v1/namespaces/default/pods/web").statusCode())
                .isEqualTo(200);
        checkView();
    }

    @Test
    void aRestartOrANumberThatWouldHaveNoEffectIsRefused() throws Exception {
        createWorkload("statefulsets", "updateStrategy: {type: OnDelete}");
        create("/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers", """
                {metadata: {name: auto},
                 spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}}}""");
        open("#/k/statefulsets.apps/default/web");
        browser.click("Restart");
        browser.awaitText("OnDelete, so a restart would replace no pod");
        browser.awaitTrue(CANNOT_CONFIRM);
        browser.click("Cancel");

        browser.click("Scale");
        browser.fill("dialog input", "9");
        browser.awaitText("HorizontalPodAutoscaler auto keeps the number between 1 and 4, and would set it back.");
        browser.awaitTrue(CANNOT_CONFIRM);
        browser.fill("dialog input", "4");
        browser.awaitText("may change it again");
        browser.click("Scale");
        browser.awaitTrue("!document.querySelector('dialog[open]')");
        assertThat(server.json(APPS + "statefulsets/web").at("/spec/replicas").asInt())
                .isEqualTo(4);
    }

    @Test
    void resumesAPausedDeployment() throws Exception {
        createWorkload("deployments", "paused: true");
        open("#/k/deployments.apps/default/web");
        browser.click("Resume");
        browser.awaitText("Resume Deployment default/web?");
        browser.click("Resume");
        browser.awaitTrue("!document.querySelector('dialog[open]')");
        assertThat(server.json(APPS + "deployments/web").path("spec").has("paused"))
                .isFalse();
    }
}
