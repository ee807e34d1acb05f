package dev.troupe.history.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WrittenHistory;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.Browser;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The web page claims only what it has seen. */
class ITWebPageClaims extends PageInBrowser {
    private static final String NOTHING_WRONG = "Nothing is wrong";

    private static String ago(int seconds) {
        return Instant.now()
                .minusSeconds(seconds)
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
    }

    @Test
    void aPodIsAProblemBetweenItsCrashes() {
        ObjectNode pod = pod("web");
        ObjectNode container = pod.withObject("/status/containerStatuses/0").put("restartCount", 3);
        container.withObject("/state/running").put("startedAt", ago(1));
        container
                .withObject("/lastState/terminated")
                .put("reason", "OOMKilled")
                .put("exitCode", 137)
                .put("startedAt", ago(241))
                .put("finishedAt", ago(1));
        server.cluster.create(pod);
        open("#/");
        browser.awaitText("1 problem");
        browser.awaitText("The container main ran out of memory, after 3 restarts.");
        assertThat(browser.text()).contains("1 failing").doesNotContain("healthy");
        checkView();

        go(POD);
        browser.awaitTrue("document.querySelector('.cause.bad')?.innerText.includes('ran out of memory')");
    }

    @Test
    void theOverviewNamesWhatTheUserMayNotList() {
        server.cluster.create(pod("web"));
        String head = "{apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: bob, namespace: default}, kind: ";
        server.cluster.create(WrittenHistory.yaml(head + """
                Role, rules: [{apiGroups: ['*'], verbs: [list, watch], resources: [pods, services, endpointslices,
                  statefulsets, daemonsets, jobs, persistentvolumeclaims, volumecopies]}]}"""));
        server.cluster.create(WrittenHistory.yaml(
                head + "RoleBinding, roleRef: {kind: Role, name: bob}, subjects: [{kind: User, name: bob}]}"));
        browser.open(server.uri("/ui/") + "#/?ns=default");
        logIn(ServerFixture.BOB_TOKEN);
        browser.awaitText("Not all could be checked");
        assertThat(browser.text()).contains("You may not list Deployments.").doesNotContain(NOTHING_WRONG);
        checkView();
    }

    @Test
    void aNamespaceThatDoesNotExistIsNotHealthy() {
        open("#/?ns=shpo");
        browser.awaitText("There is no namespace shpo");
        assertThat(browser.text()).doesNotContain(NOTHING_WRONG);

        server.cluster.create(ServerFixture.namespace("shpo"));
        browser.awaitText(NOTHING_WRONG + " in shpo");
    }

    @Test
    void aLostNodeIsNotBlamedForCrashes() {
        for (String node : List.of("a", "b", "c")) {
            server.cluster.create(WrittenHistory.yaml(
                    "{apiVersion: v1, kind: Node, metadata: {name: %s}, status: {conditions: [{type: Ready, status: '%s'}]}}"
                            .formatted(node, node.equals("a") ? "Unknown" : "True")));
            server.cluster.create(crashingPodOn(node));
        }
        open("#/");
        browser.awaitText("web-b and 1 more: The container main ended with exit code 1, after 4 restarts.");
        browser.awaitText("web-a: Its node a is not ready. Its last report: The container main ended with exit code 1");
        checkView();
    }

    private static ObjectNode crashingPodOn(String node) {
        ObjectNode pod = pod("web-" + node);
        pod.withObject("/spec").put("nodeName", node);
        pod.withObject("/metadata").putArray("ownerReferences").add(WrittenHistory.yaml("""
                {apiVersion: apps/v1, kind: DaemonSet, name: web, uid: web, controller: true}"""));
        pod.set("status", WrittenHistory.yaml("""
                {phase: Running, conditions: [{type: Ready, status: 'False'}], containerStatuses: [{name: main,
                  restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}]}"""));
        return pod;
    }

    @Test
    void changesAreFoundByTheTextOfTheirRows() {
        WrittenHistory history = new WrittenHistory(server.history);
        history.write("alice", "deployments.apps", "{kind: Deployment, metadata: {namespace: default, name: web}}");
        history.write("bob", "configmaps", "{kind: ConfigMap, metadata: {namespace: default, name: web}}");
        open("#/changes");
        browser.awaitText("configmaps/web in default");

        browser.fill("[aria-label='Filter by user or object']", "deployments/web");
        Browser.patiently()
                .untilAsserted(() -> assertThat(browser.text())
                        .contains("alice deployments/web in default")
                        .doesNotContain("configmaps/web"));

        browser.fill("[aria-label='Filter by user or object']", "bob deployments/web");
        browser.awaitText("No such changes by people");
    }

    @Test
    void theTableOfRestartsNamesItsStepAndHasTheirSum() {
        server.cluster.create(pod("web"));
        open("#/k/nodes");
        long step = Instant.now().getEpochSecond() / 60 * 60;
        String usage = """
                {"stepSeconds": 60, "series": [{"metric": "restarts", "labels": {"pod": "web"},
                  "points": [[%d, 2], [%d, 3], [%d, 1]]}]}""".formatted(step - 180, step - 120, step - 60);
        browser.evaluate("""
                { const original = fetch;
                  window.fetch = (address, options) => String(address).includes('/troupe/usage?')
                    ? Promise.resolve(new Response(%s))
                    : original(address, options);
                  undefined }""".formatted(Browser.quoted(usage)));
        go(POD + "/usage?span=1h");
        browser.awaitText("Restarts per 1 min");
        browser.awaitText("Name Last Highest Total web 1 3 6");
        checkView();
    }

    @Test
    void aLinkIntoTheFutureIsNotThePast() {
        server.cluster.create(pod("web"));
        open("#/k/pods?at=2130-01-01T12:00:00Z");
        browser.awaitText("which is in the future");
        assertThat(browser.text()).doesNotContain("The past");
        checkView();

        browser.click("Back to now");
        awaitRows("web");
    }

    @Test
    void theZoomOutlastsAnotherViewAndAReload() {
        String zoom = "document.querySelector('[aria-label=Zoom]')";
        open("#/");
        browser.awaitTrue(zoom);
        browser.evaluate(zoom + ".value = 300000; " + zoom + ".dispatchEvent(new Event('change'))");
        browser.awaitTrue("[...document.querySelectorAll('a')].some(link => link.hash === '#/k/pods?zoom=5min')");
        browser.click("Pods");
        browser.awaitText("There are no Pods");
        browser.reload();
        browser.awaitTrue(zoom + "?.selectedOptions[0].text === '5 min'");
    }

    private StoredObject createDeployment(String status) {
        return server.cluster.create(WrittenHistory.yaml("""
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: default}, status: %s,
                 spec: {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
                  spec: {containers: [{name: main, image: busybox}]}}}}""".formatted(status)));
    }

    /** A pod of that Deployment that is ready again after a crash. */
    private StoredObject createRestartedPod(int crashedSecondsAgo) {
        ObjectNode pod = pod("web-abc-1");
        pod.withObject("/metadata/labels").put("pod-template-hash", "abc");
        pod.withObject("/metadata").putArray("ownerReferences").add(WrittenHistory.yaml("""
                {apiVersion: apps/v1, kind: ReplicaSet, name: web-abc, uid: web, controller: true}"""));
        crash(pod, crashedSecondsAgo, 3);
        return server.cluster.create(pod);
    }

    private static void crash(ObjectNode pod, int secondsAgo, int restarts) {
        ObjectNode container = pod.withObject("/status/containerStatuses/0").put("restartCount", restarts);
        container.withObject("/state/running").put("startedAt", ago(secondsAgo));
        container
                .withObject("/lastState/terminated")
                .put("exitCode", 1)
                .put("startedAt", ago(secondsAgo + 300))
                .put("finishedAt", ago(secondsAgo));
    }

    private void awaitBadge(String within, String text) {
        browser.awaitTrue("document.querySelector('%s .badge.bad')?.innerText === '%s'".formatted(within, text));
        assertThat(browser.evaluate("document.querySelectorAll('%s .badge.good').length".formatted(within))
                        .asInt())
                .isZero();
    }

    @Test
    void allViewsAgreeThatAWorkloadFailsBetweenItsCrashes() {
        createDeployment("{replicas: 1, updatedReplicas: 1, readyReplicas: 1}");
        createRestartedPod(1);
        open("#/");
        browser.awaitText("1 problem");
        browser.awaitText("Deployments 1 1 ");
        assertThat(browser.text()).contains("Pods 1 1 failing", "Deployments 1 1 failing");
        go("#/k/pods");
        awaitBadge(".rows", "Running, restarted");
        go("#/k/deployments.apps");
        awaitBadge(".rows", "1/1, a pod fails");
        checkView();
        go("#/k/deployments.apps/default/web");
        awaitBadge(".view-head", "1/1 ready, a pod fails");
        awaitBadge(".tree", "1/1 ready, a pod fails");
        browser.awaitText("The container main ended with exit code 1, after 3 restarts.");
        go("#/k/pods/default/web-abc-1");
        awaitBadge(".stack:first-child .entries", "Running, restarted");
    }

    private Instant beginningOfProblem() {
        return Instant.parse(browser.evaluate("document.querySelector('.entry-end time').dateTime")
                .asText());
    }

    @Test
    void theAgeOfAProblemOutlastsItsCrashes() {
        createDeployment("{replicas: 1, updatedReplicas: 1, readyReplicas: 1}");
        StoredObject pod = createRestartedPod(100);
        open("#/");
        browser.awaitText("after 3 restarts");
        Instant beginning = beginningOfProblem();
        server.cluster.edit(pod.key(), tree -> crash(tree, 1, 4));
        browser.awaitText("after 4 restarts");
        assertThat(beginningOfProblem()).isEqualTo(beginning);
    }

    @Test
    void aStuckDeploymentHasTheAgeOfItsProblem() {
        String beginning = ago(700);
        createDeployment("""
                {conditions: [{type: Available, status: 'False', lastTransitionTime: '%s'},
                  {type: Progressing, status: 'False', message: It has timed out., lastTransitionTime: '%s'}]}""".formatted(beginning, ago(100)));
        open("#/");
        browser.awaitText("stuck");
        assertThat(beginningOfProblem()).isEqualTo(Instant.parse(beginning));
    }
}
