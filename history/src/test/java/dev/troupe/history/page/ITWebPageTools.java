package dev.troupe.history.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.protocol.metrics.ContainerUsage;
import dev.troupe.protocol.metrics.NodeUsage;
import dev.troupe.protocol.metrics.PodMetrics;
import dev.troupe.protocol.metrics.ResourceUsage;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.Disruption;
import dev.troupe.testkit.Browser;
import dev.troupe.testkit.Browser.KeyName;
import dev.troupe.testkit.Builders;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The web page's drain, new objects, completion and charts, in a real browser. */
class ITWebPageTools extends PageInBrowser {
    private static final String PODS = "/api/v1/namespaces/default/pods/";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps/";
    private static final String EDITOR = "document.querySelector('.yaml-field')?.shadowRoot";

    @Test
    void aDrainAsksBeforeLossesAndWaitsForBudgets() throws Exception {
        useEvictions();
        String budgets = "/apis/policy/v1/namespaces/default/poddisruptionbudgets";
        server.cluster.create(Builders.node(ServerFixture.NODE));
        for (String name : List.of("free", "guarded")) {
            ObjectNode pod = pod(name);
            pod.withObject("/spec").put("terminationGracePeriodSeconds", 0);
            server.cluster.create(pod);
        }
        create(budgets, """
                {"metadata": {"name": "guard"},
                 "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "guarded"}}}}""");
        open("#/k/nodes/-/" + ServerFixture.NODE);
        browser.click("Drain");
        browser.awaitText("default/guarded nothing will replace it");
        browser.awaitTrue("document.querySelector('dialog [type=submit]').ariaDisabled === 'true'");
        checkView();

        browser.evaluate("document.querySelector('dialog [type=checkbox]').click()");
        browser.click("Drain");
        browser.awaitText("Blocked default/guarded");
        browser.awaitText("1 of 2 pods are gone.");
        checkView();
        assertThat(server.json("/api/v1/nodes/" + ServerFixture.NODE)
                        .at("/spec/unschedulable")
                        .asBoolean())
                .isTrue();
        assertThat(server.get(PODS + "free").statusCode()).isEqualTo(404);
        assertThat(server.get(PODS + "guarded").statusCode()).isEqualTo(200);

        server.delete(budgets + "/guard");
        browser.awaitText("is drained");
        assertThat(server.get(PODS + "guarded").statusCode()).isEqualTo(404);
    }

    @Test
    void afterARefusalOnlyTheRestIsCreated() throws Exception {
        create("/api/v1/namespaces/default/configmaps", "{\"metadata\": {\"name\": \"second\"}}");
        open("#/k/configmaps?ns=default");
        browser.click("Create");
        typeAnew("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: first}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: second}
                data: {mine: typed}""");
        browser.click("Create");
        browser.awaitText("\"second\" already exists");
        browser.awaitText("Created: ConfigMap first.");
        checkView();

        server.delete(MAPS + "second");
        browser.click("Create");
        browser.awaitTrue("document.querySelector('h1').innerText === 'second'");
        assertThat(server.json(MAPS + "second").at("/data/mine").asText()).isEqualTo("typed");
    }

    @Test
    void theEditorCompletesByTheServersSchema() throws Exception {
        open("#/k/pods?ns=default");
        browser.click("Create");
        typeAnew("""
                apiVersion: v1
                kind: Pod
                metadata: {name: new}
                spec:
                  containers:
                  - name: main
                    image: busybox""");
        browser.press(KeyName.Enter);
        browser.type("workingD");
        browser.awaitTrue(EDITOR + ".querySelector('[role=option]')?.textContent.startsWith('workingDir')");
        // The editor ignores keys in the first moments of a list, but no click.
        browser.evaluate(EDITOR + ".querySelector('[role=option]')"
                + ".dispatchEvent(new MouseEvent('mousedown', {bubbles: true, cancelable: true}))");
        browser.type("/work");
        awaitYaml("workingDir: /work");
        browser.click("Create");
        browser.awaitTrue("document.querySelector('h1').innerText === 'new'");
        assertThat(server.json(PODS + "new").at("/spec/containers/0/workingDir").asText())
                .isEqualTo("/work");
    }

    @Test
    void aChartHasItsFiguresAsText() {
        server.cluster.create(Builders.node(ServerFixture.NODE));
        ObjectNode pod = pod("web");
        pod.withObject("/spec/containers/0/resources/requests").put("cpu", "100m");
        pod.withObject("/spec/containers/0/resources/limits").put("memory", "64Mi");
        StoredObject stored = server.cluster.create(pod);
        Instant at = Instant.parse("2026-01-01T00:00:10Z");
        ResourceUsage usage = new ResourceUsage(at, Duration.ofSeconds(10), 5_000_000_000L, 250_000_000, 5 << 20);
        PodMetrics metrics =
                new PodMetrics(stored.key(), stored.header().uid(), List.of(new ContainerUsage("main", at, usage)));
        server.nodes.usage = new NodeUsage(ServerFixture.NODE, usage, List.of(metrics));
        open(POD + "/usage");
        browser.awaitText("Now 250m Lowest 250m Highest 250m Requested 100m Limit none");
        browser.awaitText("Now 5 MiB Lowest 5 MiB Highest 5 MiB Requested 64 MiB Limit 64 MiB");
        browser.awaitTrue("document.querySelectorAll('.chart-plot canvas').length === 2");
        checkView();
    }

    /** The controller of budgets does not run here, so this refuses for a budget. */
    private void useEvictions() {
        server.cluster.refuse(request -> request instanceof WriteRequest.Update update
                        && update.subresource().equals(Disruption.SUBRESOURCE)
                ? Disruption.refusal("The budget needs its only pod.")
                : null);
    }

    private void create(String path, String json) throws Exception {
        assertThat(server.post(path, json).statusCode()).isEqualTo(201);
    }

    /** Selects the whole text of the editor, and types over it. */
    private void typeAnew(String text) {
        awaitYaml("name: example");
        browser.evaluate("""
                { const sheet = %s.querySelector('.cm-content');
                  sheet.focus();
                  sheet.dispatchEvent(new KeyboardEvent('keydown', {key: 'a', ctrlKey: true, cancelable: true})) }""".formatted(EDITOR));
        browser.type(text);
        awaitYaml(text.substring(text.lastIndexOf('\n') + 1));
    }

    private void awaitYaml(String part) {
        browser.awaitTrue(
                EDITOR + "?.querySelector('.cm-content')?.textContent.includes(" + Browser.quoted(part) + ")");
    }
}
