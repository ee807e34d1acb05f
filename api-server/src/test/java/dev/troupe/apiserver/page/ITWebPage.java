package dev.troupe.apiserver.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.node.SpdyRuntime;
import dev.troupe.apiserver.page.Browser.KeyName;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The web page in a real browser. */
class ITWebPage {
    private static final String MARKUP = "<img src=x onerror=document.title='run'><b>bold</b>";
    private static final String TYPED = "<b>typed</b>";
    private static final String YAML = "document.querySelector('textarea')";
    private static final int MOST_TABS = 30;
    private static final String ELEMENTS = "document.querySelectorAll('img, b, script:not([src])').length";

    private ServerFixture server;
    private Browser browser;

    @BeforeEach
    void open() throws Exception {
        server = new ServerFixture();
        browser = new Browser(server.uri("/ui"));
    }

    @AfterEach
    void close() throws Exception {
        browser.close();
        server.close();
    }

    private static ObjectNode pod(String name) {
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        ObjectNode metadata = pod.putObject("metadata").put("name", name).put("namespace", "default");
        metadata.putObject("annotations").put("note", MARKUP);
        metadata.putObject("labels").put("label", MARKUP);
        ObjectNode spec = pod.putObject("spec").put("nodeName", "node-" + MARKUP);
        spec.putArray("containers").addObject().put("name", "main").put("image", "busybox");
        pod.putObject("status").put("phase", "Phase " + MARKUP);
        return pod;
    }

    private void logIn(String token) {
        browser.awaitText("Log in");
        browser.evaluate("document.querySelector('#token').value = '" + token + "';"
                + "document.querySelector('form').requestSubmit()");
    }

    private void click(String button) {
        browser.evaluate("[...document.querySelectorAll('button')].find(b => b.innerText == '" + button + "').click()");
    }

    private void awaitYaml(String part) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> browser.evaluate(YAML + "?.value ?? ''").asText(), text -> text.contains(part));
    }

    private void type(String old, String replacement) {
        browser.evaluate("{ const text = " + YAML + "; text.value = text.value.replace(/" + old + "/, '" + replacement
                + "'); text.dispatchEvent(new Event('input', {bubbles: true})) }");
    }

    /** A log breaks while the page follows it, and goes on with the line that the page already has. */
    @Test
    void worksInAContainer() throws Exception {
        ObjectNode pod = pod("web");
        ((ObjectNode) pod.get("spec")).put("nodeName", ServerFixture.NODE);
        server.cluster.create(pod);
        server.nodes.log = log("2026-01-02T03:04:05.1Z Log " + MARKUP);
        logIn(ServerFixture.MASTER_TOKEN);
        browser.awaitText("default/web");
        click("default/web");
        click("Log");
        browser.awaitText("Log " + MARKUP);
        server.nodes.log = log("2026-01-02T03:04:05.1Z again\n2026-01-02T03:04:06Z later");
        browser.awaitText("Log " + MARKUP + "\nlater");
        Accessibility.check(browser);

        click("YAML");
        awaitYaml("labels:");
        type("labels:", "label:");
        click("Check");
        browser.awaitText("unknown field \"metadata.label\"");
        Accessibility.check(browser);
        type("label:", "labels:\\n    typed: here");
        server.patch(
                "/api/v1/namespaces/default/pods/web",
                "application/merge-patch+json",
                "{\"metadata\":{\"labels\":{\"b\":\"c\"}}}");
        click("Save");
        browser.awaitText("the object has been modified");
        awaitYaml("typed: here");
        type("resourceVersion: .*", "");
        click("Save");
        browser.awaitText("Saved.");
        assertThat(server.json("/api/v1/namespaces/default/pods/web")
                        .at("/metadata/labels")
                        .toString())
                .contains("typed")
                .doesNotContain("\"b\"");

        try (SpdyRuntime runtime = new SpdyRuntime()) {
            server.nodes.stream = runtime.uri("/exec/token");
            click("Terminal");
            click("Start");
            assertThat(runtime.resizes.poll(1, TimeUnit.MINUTES)).startsWith("{\"Width\":");
            browser.evaluate("{ const pasted = new DataTransfer(); pasted.setData('text/plain', '" + TYPED + "');"
                    + "document.querySelector('.xterm textarea').dispatchEvent("
                    + "new ClipboardEvent('paste', {clipboardData: pasted})) }");
            browser.awaitText(TYPED);
            Accessibility.check(browser);
        }
        assertThat(browser.evaluate(ELEMENTS).asInt()).isZero();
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
    void showsTheClusterNowAndBefore() throws Exception {
        server.cluster.create(pod("web"));
        ObjectNode event = Json.object().put("apiVersion", "v1").put("kind", "Event");
        event.putObject("metadata").put("name", "e").put("namespace", "default");
        event.putObject("involvedObject").put("kind", MARKUP).put("name", MARKUP);
        event.put("reason", MARKUP).put("message", "Message " + MARKUP).put("type", "Warning");
        server.cluster.create(event);
        remember();

        logIn("wrong");
        browser.awaitText("The cluster does not accept this token.");
        Accessibility.check(browser);
        logIn(ServerFixture.MASTER_TOKEN);
        browser.awaitText("default/web");
        browser.awaitText("Phase " + MARKUP);
        browser.awaitText("Message " + MARKUP);
        server.cluster.create(pod("second"));
        browser.awaitText("default/second");
        Accessibility.check(browser);

        click("default/web");
        awaitYaml("note: \"" + MARKUP);
        click("Close");

        browser.evaluate("{ const slider = document.querySelector('input[type=range]'); slider.value = slider.min;"
                + "slider.dispatchEvent(new Event('input', {bubbles: true})) }");
        browser.awaitText("gone now");
        browser.awaitText("default/second Phase " + MARKUP + " not there yet");
        browser.awaitText("User " + MARKUP);
        Accessibility.check(browser);

        assertThat(browser.evaluate(ELEMENTS).asInt()).isZero();
        assertThat(browser.evaluate("document.title").asText()).isEqualTo("Troupe");
        assertThat(browser.evaluate("(() => { try { document.createElement('p').innerHTML = '<b>' } catch (e) {"
                                + " return 'refused' } })()")
                        .asText())
                .isEqualTo("refused");
    }

    /** A history with a pod that does not exist any more. */
    private void remember() {
        StoredObject old = StoredObject.of(new ResourceKey("pods", "default", "old"), pod("old"))
                .at(5);
        server.history.objects.add(old);
        JournalEntry entry = new JournalEntry(
                ChangeType.CREATED,
                new ObjectEvent(
                        List.of(new DomainEvent.Created()),
                        null,
                        new UserInfo("User " + MARKUP, List.of()),
                        "create",
                        Instant.parse("2026-11-25T14:00:00Z")),
                old);
        entry.committedAt(5);
        server.history.entries.add(entry);
    }

    /** Tab goes to a list of pods, arrows go through it, and nothing that happens takes the focus away. */
    @Test
    void worksByKeyboard() throws Exception {
        for (String name : List.of("a", "b", "c")) {
            server.cluster.create(pod(name));
        }
        logIn(ServerFixture.MASTER_TOKEN);
        browser.awaitText("default/c");
        browser.awaitText("10 s back");
        tabTo("10 s back");
        browser.press(KeyName.Enter);
        tabTo("Now");
        browser.press(KeyName.Enter);
        assertThat(focused()).isEqualTo("Now");

        tabTo("default/a");
        browser.press(KeyName.ArrowRight);
        browser.press(KeyName.Enter);
        awaitYaml("name: b");
        tabTo("Check");
        browser.press(KeyName.Enter);
        browser.awaitText("The server accepts this.");
        assertThat(focused()).isEqualTo("Check");
        browser.press(KeyName.Escape);
        await().untilAsserted(() -> assertThat(focused()).isEqualTo("default/b"));
        browser.press(KeyName.Tab);
        assertThat(focused()).isNotEqualTo("default/c");
    }

    private void tabTo(String text) {
        for (int i = 0; i < MOST_TABS && !focused().equals(text); i++) {
            browser.press(KeyName.Tab);
        }
        assertThat(focused()).isEqualTo(text);
    }

    private String focused() {
        return browser.evaluate("document.activeElement.innerText").asText();
    }

    @Test
    void saysWhatTheUserMayNotRead() {
        logIn(ServerFixture.BOB_TOKEN);
        browser.awaitText("Your roles do not allow to read the history.");
        browser.awaitText("pods is forbidden: User \"bob\" cannot list resource \"pods\"");
    }
}
