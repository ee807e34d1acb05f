package dev.troupe.history.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.testkit.Browser;
import dev.troupe.testkit.Browser.KeyName;
import java.io.IOException;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/**
 * What the tests of the web page share. A class has one browser. Each test has a server of its own, and begins with
 * empty storage. After each, markup must have stayed text, and the page must have kept its security policy.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class PageInBrowser {
    static final String MARKUP = "<img src=x onerror=document.title='run'><s>struck</s>";
    static final String POD = "#/k/pods/default/web";

    ServerFixture server;
    Browser browser;

    @BeforeAll
    void startBrowser() throws IOException {
        browser = new Browser();
    }

    @AfterAll
    void endBrowser() throws IOException {
        browser.close();
    }

    @BeforeEach
    void startServer() throws Exception {
        server = new ServerFixture(InstantSource.system(), settings -> settings, kinds());
    }

    Kinds kinds() {
        return Kinds.builtIn();
    }

    @AfterEach
    void endServer() {
        try {
            checkFaults();
        } finally {
            // A later server may get the same port, and so the same origin.
            browser.evaluate("if (origin !== 'null') { sessionStorage.clear(); localStorage.clear(); }");
            browser.open("about:blank");
            server.close();
        }
    }

    private void checkFaults() {
        assertThat(browser.evaluate("document.querySelectorAll('img, s, script:not([src])').length")
                        .asInt())
                .isZero();
        assertThat(browser.evaluate("window.faults")).isEmpty();
    }

    /** Checks what the page shows now. */
    void checkView() {
        checkFaults();
        Accessibility.check(browser);
    }

    /** Opens a view as an administrator. */
    void open(String route) {
        browser.open(server.uri("/ui/") + route);
        logIn(ServerFixture.MASTER_TOKEN);
        browser.awaitText("Log out");
    }

    void logIn(String token) {
        browser.fill("#token", token);
        browser.press(KeyName.Enter);
    }

    /** Follows a link within the page. */
    void go(String route) {
        browser.evaluate("location.hash = " + Browser.quoted(route));
    }

    /** With markup in several fields. */
    static ObjectNode pod(String name) {
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        ObjectNode metadata = pod.putObject("metadata").put("name", name).put("namespace", "default");
        metadata.putObject("annotations").put("note", "Note " + MARKUP);
        metadata.putObject("labels").put("app", name);
        ObjectNode spec = pod.putObject("spec").put("nodeName", ServerFixture.NODE);
        spec.putArray("containers").addObject().put("name", "main").put("image", "busybox");
        ObjectNode status = pod.putObject("status").put("phase", "Running");
        ObjectNode container = status.putArray("containerStatuses")
                .addObject()
                .put("name", "main")
                .put("ready", true);
        container.putObject("state").putObject("running").put("startedAt", "2026-01-02T03:04:05Z");
        status.putArray("conditions").addObject().put("type", "Ready").put("status", "True");
        return pod;
    }

    /** The names in the rows of a list must become these. */
    void awaitRows(String... names) {
        Browser.patiently()
                .untilAsserted(() -> assertThat(Json.texts(browser.evaluate(
                                "[...document.querySelectorAll('.rows tbody a')].map(link => link.innerText)")))
                        .containsExactly(names));
    }
}
