package dev.troupe.history.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WrittenHistory;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The YAML tab and Create write what the user has typed, or nothing. */
class ITWebPageEditor extends PageInBrowser {
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String WEB = DEPLOYMENTS + "/web";
    private static final String CONTAINER = "/spec/template/spec/containers/0";
    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: web
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  containers:
                  - image: busybox
                    name: main
                    env:
                    - name: DEBUG
                      value: "on"
                    workingDir: /work
            """;

    private YamlSheet sheet;

    @BeforeEach
    void findSheet() {
        sheet = new YamlSheet(browser);
    }

    private void openDeployment() throws Exception {
        assertThat(server.post(DEPLOYMENTS, WrittenHistory.yaml(DEPLOYMENT).toString())
                        .statusCode())
                .isEqualTo(201);
        open("#/k/deployments.apps/default/web/yaml");
        sheet.await("name: web");
    }

    @Test
    void aSecondDocumentIsRefusedByThePageAndByTheApi() throws Exception {
        openDeployment();
        JsonNode before = server.json(WEB);
        String cut = DEPLOYMENT.replace("name: main\n", "name: main\n---\n");
        sheet.typeAnew(cut);
        browser.click("Review and save");
        browser.awaitText("This tab edits one object");

        HttpResponse<String> answer = server.send(
                server.request(WEB).header("Content-Type", "application/yaml").PUT(BodyPublishers.ofString(cut)));
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("line 13: a second document begins");
        assertThat(server.json(WEB)).isEqualTo(before);
    }

    @Test
    void aValueOfAReplacedVariableIsAConflictAndOtherChangesStay() throws Exception {
        openDeployment();
        sheet.typeAnew(DEPLOYMENT.replace("\"on\"", "\"off\"").replace("/work", "/mine"));
        server.patch(WEB, "application/json-patch+json", """
                [{"op": "replace", "path": "%1$s/env/0/name", "value": "PAYMENTS"},
                 {"op": "replace", "path": "%1$s/image", "value": "theirs"}]""".formatted(CONTAINER));
        browser.click("Review and save");
        browser.awaitText("Both of you have changed spec.template.spec.containers[main].env[DEBUG].");
        checkView();
        browser.click("Keep mine there");
        browser.awaitTrue("!document.querySelector('.editor-conflict')");
        browser.click("Review and save");
        browser.click("Save");
        browser.awaitText("Saved.");

        JsonNode container = server.json(WEB).at(CONTAINER);
        assertThat(container.path("env"))
                .extracting(variable -> variable.path("name").asText()
                        + '='
                        + variable.path("value").asText())
                .containsExactlyInAnyOrder("PAYMENTS=on", "DEBUG=off");
        assertThat(container.path("image").asText()).isEqualTo("theirs");
        assertThat(container.path("workingDir").asText()).isEqualTo("/mine");
    }

    @Test
    void aChangeThatTheServerWouldIgnoreIsNotSaved() throws Exception {
        openDeployment();
        sheet.typeAnew(DEPLOYMENT + "status: {replicas: 9}\n");
        browser.click("Review and save");
        browser.awaitText("The cluster reports the status, and would ignore your change of it.");

        sheet.typeAnew(DEPLOYMENT + "# only a comment\n");
        browser.click("Review and save");
        browser.awaitText("There is nothing to save");
        assertThat(browser.evaluate("document.querySelector('dialog[open]') === null")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void createFindsErrorsBeforeItWritesAndReadsListsAndJson() throws Exception {
        String shop = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n---\n";
        String pod = """
                apiVersion: v1
                kind: Pod
                metadata: {name: pay, namespace: shop}
                spec:
                  containers: [{name: main, image: busybox, resources: {limits: {memory: 1Gi}}}]
                """;
        open("#/k/configmaps?ns=default");
        browser.click("Create");
        sheet.typeAnew(shop + pod + " hostname: wrong\n");
        browser.click("Create");
        browser.awaitTrue("document.querySelector('dialog .problem')?.innerText"
                + " === 'Pod pay: line 10: did not find expected key'");
        sheet.typeAnew(shop + pod.replace("1Gi", "1GB"));
        browser.click("Create");
        browser.awaitText("Pod pay: spec.containers[0].resources.limits.memory: \"1GB\" is not a quantity");
        sheet.typeAnew(shop + pod);
        browser.click("Check");
        browser.awaitText("Pod pay can be checked in full only when Namespace shop exists.");
        assertThat(server.get("/api/v1/namespaces/shop").statusCode()).isEqualTo(404);

        sheet.typeAnew("""
                {"apiVersion": "v1", "kind": "List", "items": [
                \t{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}},
                \t{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "json", "namespace": "shop"}}]}
                ---
                kind: List
                items:
                - apiVersion: v1
                  kind: ConfigMap
                  metadata: {name: yaml}
                  data:
                    text: |
                      two
                      lines
                """);
        browser.click("Create");
        browser.awaitTrue("document.querySelector('h1').innerText === 'yaml'");
        assertThat(server.get("/api/v1/namespaces/shop/configmaps/json").statusCode())
                .isEqualTo(200);
        assertThat(server.json("/api/v1/namespaces/default/configmaps/yaml")
                        .at("/data/text")
                        .asText())
                .isEqualTo("two\nlines\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Namespace", "ServiceAccount", "PriorityClass"})
    void createFindsAnInvalidFieldOfAnObjectThatNeedsAnEarlierOne(String kind) throws Exception {
        server.cluster.create(ServerFixture.namespace("kube-public"));
        String first = kind.equals("PriorityClass") ? "scheduling.k8s.io/v1, value: 1" : "v1";
        String pod = """
                apiVersion: v1
                kind: Pod
                metadata: {name: pay, namespace: %s}
                spec:
                  %s: shop
                  containers: [{name: main, image: busybox, ports: [{containerPort: 99999}]}]
                """.formatted(
                        kind.equals("Namespace") ? "shop" : "default",
                        switch (kind) {
                            case "ServiceAccount" -> "serviceAccountName";
                            case "PriorityClass" -> "priorityClassName";
                            default -> "hostname";
                        });
        open("#/k/configmaps?ns=default");
        long revision = server.cluster.head();
        browser.click("Create");
        sheet.typeAnew("{kind: %s, metadata: {name: shop}, apiVersion: %s}\n---\n%s".formatted(kind, first, pod));
        browser.click("Create");
        browser.awaitText("must be between 1 and 65535");
        assertThat(browser.text()).doesNotContain("Created");
        assertThat(server.cluster.head()).isEqualTo(revision);

        sheet.replaceLine(pod.strip().lines().toList().getLast().strip(), "containers: [{name: main, image: busybox}]");
        browser.click("Create");
        browser.awaitTrue("document.querySelector('h1').innerText === 'pay'");
    }

    @Test
    void theRestOfAListOfOneLineBeginsInTheFirstColumn() {
        String map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: default}}";
        server.cluster.create(WrittenHistory.yaml(map.formatted("second")));
        open("#/k/configmaps?ns=default");
        browser.click("Create");
        sheet.typeAnew("{kind: List, items: [%s, %s]}".formatted(map.formatted("first"), map.formatted("second")));
        browser.click("Create");
        browser.awaitText("already exists");
        assertThat(sheet.text()).isEqualTo(map.formatted("second") + '\n');
    }

    @Test
    void anEmptiedEditorSaysThatItIsEmpty() throws Exception {
        openDeployment();
        sheet.typeAnew("# nothing");
        browser.click("Review and save");
        browser.awaitText("The text is empty.");
        sheet.typeAnew("spec: {replicas: 2}");
        browser.click("Review and save");
        browser.awaitText("The text has no metadata");
    }

    @Test
    void hiddenValuesDoNotHideThatAChangeIsUnsaved() {
        server.cluster.create(WrittenHistory.yaml(
                "{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: default}, data: {word: abcd}}"));
        open("#/k/secrets/default/login/yaml");
        browser.click("Show the values");
        sheet.replaceLine("word: abcd", "word: efgh");
        browser.click("Hide the values");
        browser.awaitText("You have changes that are not saved yet.");
        sheet.await("(hidden)");
        assertThat(sheet.text()).doesNotContain("efgh");
        checkView();
    }

    /** Lets the page's next save do this, with {@code send} for the real request. */
    private void onNextSave(String steps) {
        browser.evaluate("""
                { const real = fetch;
                  window.fetch = async (path, request) => {
                    const send = () => real(path, request);
                    if (request.method !== 'PUT' || path.includes('dryRun')) return send();
                    window.fetch = real;
                    %s
                  } }""".formatted(steps));
    }

    /** A browser repeats a request by itself if its connection breaks before the answer. */
    @ParameterizedTest
    @ValueSource(strings = {"await send(); throw new TypeError('broken');", "await send(); return send();"})
    void aSaveWhoseAnswerIsLostIsNoConflict(String steps) throws Exception {
        openDeployment();
        sheet.typeAnew(DEPLOYMENT.replace("/work", "/mine"));
        onNextSave(steps);
        sheet.save();
        assertThat(browser.text()).doesNotContainIgnoringCase("not saved").doesNotContain("no clear result");
        assertThat(server.json(WEB).at(CONTAINER + "/workingDir").asText()).isEqualTo("/mine");
    }

    @Test
    void aSaveThatArrivesLateKeepsWhatWasTypedSince() throws Exception {
        openDeployment();
        sheet.typeAnew(DEPLOYMENT.replace("/work", "/mine"));
        onNextSave("window.late = send; throw new TypeError('broken');");
        browser.click("Review and save");
        browser.click("Save");
        browser.awaitText("These changes may have been saved.");
        sheet.replaceLine("- image: busybox", "- image: later");
        browser.evaluate("late()");
        browser.awaitText("Saved, but not what you have typed since.");
        sheet.save();
        assertThat(server.json(WEB).at(CONTAINER + "/workingDir").asText()).isEqualTo("/mine");
        assertThat(server.json(WEB).at(CONTAINER + "/image").asText()).isEqualTo("later");
    }
}
