package dev.troupe.history.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.apiserver.WrittenHistory;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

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
}
