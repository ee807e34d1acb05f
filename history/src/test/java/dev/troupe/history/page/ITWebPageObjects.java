package dev.troupe.history.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.apiserver.node.SpdyRuntime;
import dev.troupe.testkit.Builders;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What the web page does with one object, in a real browser. */
class ITWebPageObjects extends PageInBrowser {
    private static final String PATH = "/api/v1/namespaces/default/pods/web";
    private static final String YAML =
            "document.querySelector('.yaml-field')?.shadowRoot?.querySelector('.cm-content')";

    /** A log breaks while the page follows it, and goes on with the line that the page already has. */
    @Test
    void showsALogAndATerminal() throws Exception {
        server.cluster.create(pod("web"));
        server.nodes.log = log("2026-01-02T03:04:05.1Z \u001b[31mLog\u001b[0m " + MARKUP);
        open(POD);
        browser.awaitText("busybox");
        checkView();
        browser.click("Logs");
        browser.awaitText("Log " + MARKUP);
        server.nodes.log = log("2026-01-02T03:04:05.1Z again\n2026-01-02T03:04:06Z later");
        browser.awaitText("Log " + MARKUP + " later");
        assertThat(browser.text()).doesNotContain("[31m");
        checkView();
        browser.fill("[aria-label='Search the log']", "later");
        browser.awaitText("1 of 2 lines");

        try (SpdyRuntime runtime = new SpdyRuntime()) {
            server.nodes.stream = runtime.uri("/exec/token");
            browser.click("Terminal");
            browser.click("Start");
            assertThat(runtime.resizes.poll(1, TimeUnit.MINUTES)).startsWith("{\"Width\":");
            browser.evaluate("{ const pasted = new DataTransfer(); pasted.setData('text/plain', '<s>typed</s>');"
                    + "document.querySelector('.xterm textarea').dispatchEvent("
                    + "new ClipboardEvent('paste', {clipboardData: pasted})) }");
            browser.awaitText("<s>typed</s>");
            checkView();
        }
    }

    /** Some lines. */
    private static Flow.Publisher<ByteBuffer> log(String lines) {
        return subscriber -> subscriber.onSubscribe(new Flow.Subscription() {
            private boolean sent;

            @Override
            public void request(long n) {
                if (sent) {
                    subscriber.onComplete();
                } else {
                    sent = true;
                    subscriber.onNext(ByteBuffer.wrap((lines + "\n").getBytes(StandardCharsets.UTF_8)));
                }
            }

            @Override
            public void cancel() {}
        });
    }

    @Test
    void theEditorKeepsTheTextUntilItIsSaved() throws Exception {
        server.cluster.create(pod("web"));
        YamlSheet sheet = new YamlSheet(browser);
        open(POD + "/yaml");
        sheet.await("Note " + MARKUP);
        sheet.replaceLine("labels:", "label:");
        browser.click("Check");
        browser.awaitText("unknown field \"metadata.label\"");
        checkView();
        sheet.replaceLine("label:", "labels:");
        sheet.replaceLine("app: web", "app: typed");
        browser.click("Check");
        browser.awaitText("The server accepts this.");

        browser.click("Summary");
        browser.awaitTrue("!" + YAML);
        server.patch(PATH, "application/merge-patch+json", "{\"spec\":{\"activeDeadlineSeconds\":77}}");
        browser.click("YAML");
        sheet.await("app: typed");
        browser.click("Review and save");
        browser.awaitText("the object has changed since you began");
        browser.click("Merge into my text");
        browser.awaitTrue("!document.querySelector('.editor-conflict')");
        browser.click("Review and save");
        browser.awaitText("The server accepts these changes.");
        browser.awaitText("app: typed");
        assertThat(server.json(PATH).at("/metadata/labels/app").asText()).isEqualTo("web");
        checkView();
        browser.click("Save");
        browser.awaitText("Saved.");
        assertThat(server.json(PATH).at("/metadata/labels/app").asText()).isEqualTo("typed");
        assertThat(server.json(PATH).at("/spec/activeDeadlineSeconds").asInt()).isEqualTo(77);
    }

    @Test
    void scalesRestartsAndDeletesAWorkload() throws Exception {
        String path = "/apis/apps/v1/namespaces/default/deployments";
        assertThat(server.post(path, """
                {"metadata": {"name": "web"}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {
                 "metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "busybox"}]}}}}""").statusCode()).isEqualTo(201);
        open("#/k/deployments.apps/default/web");
        browser.click("Scale");
        browser.fill("dialog input", "7");
        checkView();
        confirm("Scale");
        assertThat(server.json(path + "/web").at("/spec/replicas").asInt()).isEqualTo(7);
        browser.click("Restart");
        confirm("Restart");
        assertThat(server.get(path + "/web").body()).contains("kubectl.kubernetes.io/restartedAt");
        browser.click("Delete");
        confirm("Delete");
        browser.awaitText("Does not exist");
        assertThat(server.get(path + "/web").statusCode()).isEqualTo(404);
    }

    @Test
    void cordonsANode() throws Exception {
        server.cluster.create(Builders.node("one"));
        open("#/k/nodes/-/one");
        browser.click("Cordon");
        confirm("Cordon");
        browser.awaitText("Uncordon");
        assertThat(server.json("/api/v1/nodes/one").at("/spec/unschedulable").asBoolean())
                .isTrue();
        browser.click("Usage");
        browser.awaitTrue("document.querySelector('.tabs [aria-current]').innerText === 'Usage'");
        checkView();
    }

    private void confirm(String verb) {
        browser.awaitTrue("document.querySelector('dialog[open]')");
        browser.click(verb);
        browser.awaitTrue("!document.querySelector('dialog[open]')");
    }
}
