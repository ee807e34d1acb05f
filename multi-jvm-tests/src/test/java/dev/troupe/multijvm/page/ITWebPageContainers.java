package dev.troupe.multijvm.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.SharedCluster;
import dev.troupe.multijvm.Workspace;
import dev.troupe.testkit.Browser;
import dev.troupe.testkit.Browser.KeyName;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Terminals, logs and the causes of crashes in the web page, with a real browser and real containers. */
@SharedCluster
@Execution(ExecutionMode.SAME_THREAD) // the tests share one browser
class ITWebPageContainers {
    private static final String POD = """
        apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          terminationGracePeriodSeconds: 0
          volumes: [{name: state, emptyDir: {}}]
          containers:
          - name: main
            image: busybox:1.37
            command: [sh, -c, '%s']
            volumeMounts: [{name: state, mountPath: /state}]
        """;

    private static final String COUNT_RUN = "echo >> /state/runs; run=$(wc -l < /state/runs); ";

    private static final String DEPLOYMENT = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              terminationGracePeriodSeconds: 0
              containers:
              - name: main
                image: busybox:1.37
                command: [sh, -c, '%s']
                envFrom: [{configMapRef: {name: settings}}]
                readinessProbe: {exec: {command: [test, -e, /tmp/ready]}, periodSeconds: 1}
        """;

    private static PageOfCluster page;
    private static Browser browser;

    private Workspace workspace;

    @BeforeAll
    static void openPage(ClusterUnderTest cluster) throws IOException {
        page = PageOfCluster.open(cluster);
        browser = page.browser();
    }

    @AfterAll
    static void closePage() throws IOException {
        page.close();
    }

    @BeforeEach
    void useWorkspace(Workspace given) {
        workspace = given;
    }

    @AfterEach
    void checkFaults() {
        page.go("#/k/nodes");
        assertThat(browser.evaluate("window.faults.splice(0)")).isEmpty();
    }

    private void showPod(String tab) {
        page.go("#/k/pods/" + workspace.namespace() + "/app/" + tab);
    }

    private void startCommand(String command) {
        browser.fill(".terminal-view input", command);
        browser.click("Start");
    }

    private void enter(String line) {
        browser.awaitTrue("document.activeElement.matches('.xterm textarea')");
        // A terminal listens to keys, and not to inserted text.
        for (char key : line.toCharArray()) {
            browser.call(
                    "Input.dispatchKeyEvent",
                    Json.object().put("type", "keyDown").put("text", String.valueOf(key)));
        }
        browser.press(KeyName.Enter);
    }

    @Test
    void aTerminalRunsWhatIsTypedAndTellsHowItEnded() {
        workspace.apply(POD.formatted("sleep infinity"));
        workspace.awaitReady("app");
        showPod("terminal");
        startCommand("sh");
        // This does not wait for the prompt, so it may be typed before the connection is open.
        enter("echo größe-$((6 * 7)) | tee /state/typed");
        browser.awaitText("größe-42");
        assertThat(workspace.shell("app", "cat /state/typed")).isEqualTo("größe-42\n");

        enter("echo rows-$(stty size)");
        int rows = browser.evaluate("document.querySelector('.xterm-rows').children.length")
                .asInt();
        browser.awaitText("rows-" + rows + ' ');
        enter("exit 3");
        browser.awaitTrue("/The command has failed: .*exit code:? 3/.test(document.body.innerText)");

        startCommand("no-such-program");
        browser.awaitTrue("/The command has failed: .*no-such-program/.test(document.body.innerText)");

        startCommand("sh -c 'echo quoted-$((1 + 1))'");
        browser.awaitText("quoted-2");
        browser.awaitText("The command has ended.");
    }

    @Test
    void aShellIsSaidToHaveEndedOnlyWhenItsProcessHas() {
        workspace.apply(POD.formatted("sleep infinity"));
        workspace.awaitReady("app");
        showPod("terminal");
        startCommand("sh");
        enter("echo $$ > /state/pid; echo saved-$?");
        browser.awaitText("saved-0");
        String check = "test -e /proc/$(cat /state/pid)/exe && echo runs || echo ended";
        assertThat(workspace.shell("app", check)).isEqualTo("runs\n");

        // The runtime does not end a shell whose connection is closed, so the page must not promise that.
        assertThat(browser.text())
                .contains("Leaving this tab may not end the command")
                .doesNotContain("The command has ended.");
        enter("exit");
        browser.awaitText("The command has ended.");
        assertThat(workspace.shell("app", check)).isEqualTo("ended\n");
    }

    @Test
    void aLogKeepsTheLastLinesBeforeARestart() {
        workspace.apply(
                POD.formatted(
                        COUNT_RUN
                                + "echo \"<s>start</s> $run\"; until [ -e /tmp/end ]; do sleep 0.1; done; echo last words $run >&2; exit 1"));
        workspace.awaitReady("app");
        showPod("logs");
        browser.awaitText("<s>start</s> 1");

        // The page asks once a second, and a container can end and start again in that time.
        browser.evaluate("""
                { const original = fetch;
                  const released = new Promise(resolve => window.releaseLogs = resolve);
                  window.fetch = async (address, options) => {
                    if (String(address).includes('/log?')) {
                      window.holdsLogs = true;
                      await released;
                    }
                    return original(address, options);
                  };
                  undefined }""");
        browser.awaitTrue("window.holdsLogs");
        workspace.shellToTheEnd("app", "touch /tmp/end");
        workspace.awaitLogs("<s>start</s> 2\n", "app");
        browser.evaluate("releaseLogs()");
        browser.awaitText("<s>start</s> 1 last words 1 <s>start</s> 2 3 lines");

        showPod("logs?previous=1");
        browser.awaitText("<s>start</s> 1 last words 1 2 lines");

        workspace.kubectl().run("delete", "pod", "app");
        showPod("logs");
        browser.awaitText("Does not exist");
        browser.awaitText("3 lines up to now");
        assertThat(browser.text()).containsSubsequence("<s>start</s> 1", "last words 1", "<s>start</s> 2");
    }

    @Test
    void theLogOpensOnTheInitContainerThatCrashes() {
        workspace.apply(POD.formatted("sleep infinity") + """
                  initContainers:
                  - {name: fetch, image: busybox:1.37, command: [echo, fetched]}
                  - {name: migrate, image: busybox:1.37, command: [sh, -c, 'echo no such table; exit 1']}
                """);
        workspace.awaitContainer(
                "app", "migrate", status -> status.at("/lastState/terminated").isObject());
        showPod("logs");
        browser.awaitText("no such table");
        assertThat(browser.evaluate("document.querySelector('[aria-label=Container]').value")
                        .asText())
                .isEqualTo("migrate");

        showPod("logs?container=main");
        browser.awaitText("The container main has not started yet.");
    }

    @Test
    void whyHasTheLastLinesOfAnEarlierCrash() {
        workspace.apply(POD.formatted(COUNT_RUN + "echo last words of run $run; sleep 1; exit 1"));
        workspace.awaitContainer("app", "main", status -> restarts(status) >= 1);
        workspace.awaitContainer("app", "main", status -> restarts(status) >= 2);
        showPod("why?at=" + firstCrash());
        browser.awaitText("The last lines of container main last words of run 1");

        // A node keeps the last lines of a removed pod only for its last run.
        workspace.kubectl().run("delete", "pod", "app");
        browser.reload();
        browser.awaitText("The last lines of container main last words of run 1");
    }

    private static int restarts(JsonNode status) {
        return status.path("restartCount").asInt();
    }

    /** The revision of the first row that shows a run's end. */
    private long firstCrash() {
        return workspace
                .api()
                .get("/troupe/events?object=pods/app&namespace=" + workspace.namespace())
                .body()
                .lines()
                .filter(line -> line.contains("\"exitCode\":1"))
                .map(line -> Json.read(line).path("revision").asLong())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void whyPutsTheChangeBeforeTheCrashesFirstAndLinksToThePod() {
        workspace.kubectl().run("create", "configmap", "settings", "--from-literal=MODE=old");
        workspace.apply(DEPLOYMENT.formatted("touch /tmp/ready; sleep infinity"));
        workspace.kubectl().run("rollout", "status", "deployment/web");
        String healthy = Json.text(workspace.get("pods").json().at("/items/0/metadata"), "name");
        workspace.apply(DEPLOYMENT.formatted("echo mode $MODE; exit 1"));
        workspace.awaitTrue(() -> workspace.get("pods").json().path("items").size() == 2);
        String crashing = workspace
                .get("pods")
                .json()
                .path("items")
                .valueStream()
                .map(pod -> pod.at("/metadata/name").asText())
                .filter(name -> !name.equals(healthy))
                .findFirst()
                .orElseThrow();
        workspace.awaitContainer(
                crashing, "main", status -> status.at("/lastState/terminated").isObject());
        workspace.kubectl().run("patch", "configmap", "settings", "-p", "{\"data\": {\"MODE\": \"new\"}}");
        workspace.awaitLogs("mode new\n", crashing);

        page.go("#/k/deployments.apps/" + workspace.namespace() + "/web/why");
        browser.awaitText("changed the key MODE");
        assertThat(browser.text())
                .containsSubsequence(
                        "What the failing pods started with",
                        "has the template from before that",
                        "changed the key MODE",
                        "Pod " + crashing + " was already failing before that change.")
                .doesNotContain("troupe why");

        browser.click("Why? pods/" + crashing);
        browser.awaitText("The last lines of container main mode new");
    }
}
