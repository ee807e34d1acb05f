package dev.troupe.history.page;

import static dev.troupe.apiserver.WrittenHistory.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the user and somebody else change an object, the YAML tab makes no value that neither has written. */
class ITWebPageMerges extends PageInBrowser {
    private static final String MERGE_PATCH = "application/merge-patch+json";
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata:
              name: web
            spec:
              selector: {app: blue}
              ports: [{name: http, port: 8080, protocol: TCP, targetPort: 80}%s]
            """;

    private YamlSheet sheet;
    private String path = "";

    @BeforeEach
    void findSheet() {
        sheet = new YamlSheet(browser);
    }

    private void edit(String api, String kind, String text) throws Exception {
        String collection = api + "/namespaces/default/" + kind.split("\\.", 2)[0];
        assertThat(server.post(collection, yaml(text).toString()).statusCode()).isEqualTo(201);
        path = collection + "/web";
        open("#/k/" + kind + "/default/web/yaml");
        sheet.await("name: web");
    }

    private void changeElsewhere(String patch) throws Exception {
        assertThat(server.patch(path, MERGE_PATCH, yaml(patch).toString()).statusCode())
                .isEqualTo(200);
    }

    private void merge(String button) {
        browser.click("Review and save");
        browser.click(button);
        browser.awaitTrue("!document.querySelector('.editor-conflict')");
    }

    private void assertThatUndoChangesNothing() {
        String before = sheet.text();
        sheet.undo();
        assertThat(sheet.text()).isEqualTo(before);
    }

    @Test
    void undoTakesBackOnlyWhatWasTypedIntoThePresentText() throws Exception {
        edit("/api/v1", "services", SERVICE.formatted(""));
        sheet.replaceLine("port: 8080", "port: 8081");
        changeElsewhere("{spec: {selector: {app: green}}}");
        merge("Merge into my text");
        sheet.await("app: green");
        assertThatUndoChangesNothing();

        sheet.replaceLine("app: green", "app: red");
        sheet.undo();
        sheet.await("app: green");

        browser.click("Discard changes");
        sheet.await("port: 8080");
        assertThatUndoChangesNothing();
    }

    @Test
    void twoNewPortsOfOneNameAreAConflictAsAWhole() throws Exception {
        edit("/api/v1", "services", SERVICE.formatted(""));
        sheet.typeAnew(SERVICE.formatted(", {name: metrics, port: 9090}"));
        changeElsewhere(SERVICE.formatted(", {name: metrics, port: 9100}"));
        merge("Keep mine there");
        sheet.save();
        assertThat(server.json(path).at("/spec/ports/1"))
                .isEqualTo(yaml("{name: metrics, port: 9090, protocol: TCP, targetPort: 9090}"));
    }

    @Test
    void mountsAreToldApartByTheirPathsAndNewProbesAreNotMixed() throws Exception {
        String deployment = """
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: web
                spec:
                  selector: {matchLabels: {app: web}}
                  template:
                    metadata: {labels: {app: web}%s}
                    spec:
                      volumes: [{name: data, emptyDir: {}}]
                      containers: [{name: main, image: busybox%s}]
                """;
        edit("/apis/apps/v1", "deployments.apps", deployment.formatted("", ""));
        sheet.typeAnew(
                deployment.formatted(
                        ", annotations: {mine: a}",
                        ", volumeMounts: [{name: data, mountPath: /mine, subPath: part}], livenessProbe: {httpGet: {port: 80}}"));
        changeElsewhere(deployment.formatted(
                ", annotations: {theirs: b}",
                ", volumeMounts: [{name: data, mountPath: /theirs}], livenessProbe: {tcpSocket: {port: 81}}"));
        browser.click("Review and save");
        browser.awaitText("Both of you have changed spec.template.spec.containers[main].livenessProbe.");
        merge("Take theirs there");
        sheet.save();

        JsonNode template = server.json(path).at("/spec/template");
        assertThat(template.at("/metadata/annotations")).isEqualTo(yaml("{mine: a, theirs: b}"));
        assertThat(template.at("/spec/containers/0/volumeMounts"))
                .containsExactlyInAnyOrder(
                        yaml("{name: data, mountPath: /mine, subPath: part}"),
                        yaml("{name: data, mountPath: /theirs}"));
        assertThat(template.at("/spec/containers/0/livenessProbe").has("httpGet"))
                .isFalse();
    }

    @Test
    void twoNewSubjectsOfOneNameAreBothKept() throws Exception {
        String binding = """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata:
                  name: web
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
                subjects: [%s]
                """;
        String account = "{kind: ServiceAccount, name: default, namespace: %s}";
        edit("/apis/rbac.authorization.k8s.io/v1", "rolebindings.rbac.authorization.k8s.io", binding.formatted(""));
        sheet.typeAnew(binding.formatted(account.formatted("mine")));
        changeElsewhere(binding.formatted(account.formatted("theirs")));
        merge("Merge into my text");
        sheet.save();
        assertThat(server.json(path).path("subjects"))
                .containsExactlyInAnyOrder(yaml(account.formatted("mine")), yaml(account.formatted("theirs")));
    }
}
