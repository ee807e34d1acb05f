package dev.troupe.testkit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.api.Json;
import dev.troupe.host.file.FileTrees;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/** A page in a real browser, Chromium without a window, which is driven by the DevTools protocol. */
public final class Browser implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Notes what a page must never do. A request to another host breaks its security policy. */
    private static final String NOTE_FAULTS = """
            window.faults = [];
            addEventListener('error', event => event.error && faults.push(event.error.stack));
            addEventListener('unhandledrejection', event => faults.push(String(event.reason?.stack)));
            addEventListener('securitypolicyviolation', ({violatedDirective, blockedURI, sourceFile}) => {
              // Chromium itself, and no script, tries to keep the style of a text that the user types over.
              if (violatedDirective === 'style-src-attr' && !sourceFile) return;
              faults.push([violatedDirective, blockedURI, sourceFile].join(' '));
            });
            // The question about unsaved text would block the next test.
            addEventListener('beforeunload', event => event.stopImmediatePropagation());
            """;

    private final Path profile;
    private final Process process;
    private final HttpClient http = HttpClient.newHttpClient();
    private final BlockingQueue<JsonNode> answers = new LinkedBlockingQueue<>();
    private final WebSocket devTools;
    private int requests;

    /** A browser that reaches only this machine's loopback. */
    public Browser() throws IOException {
        this("127.0.0.1");
    }

    /** @param host the only one that the browser can reach, such as a node of the test's cluster */
    public Browser(String host) throws IOException {
        profile = Files.createTempDirectory("troupe-browser");
        process = new ProcessBuilder(
                        "chromium",
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        // An update of the root certificates aborts the requests of a new browser.
                        "--disable-component-update",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE " + host,
                        "--no-proxy-server",
                        "--window-size=1440,900",
                        "--ignore-certificate-errors",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        "about:blank")
                .redirectErrorStream(true)
                .redirectOutput(profile.resolve("log").toFile())
                .start();
        devTools = http.newWebSocketBuilder()
                .buildAsync(
                        URI.create(
                                await().atMost(TIMEOUT).ignoreExceptions().until(this::target, url -> !url.isEmpty())),
                        new Receiver())
                .join();
        call("Page.enable", Json.object());
        call("Page.addScriptToEvaluateOnNewDocument", Json.object().put("source", NOTE_FAULTS));
        call("Emulation.setFocusEmulationEnabled", Json.object().put("enabled", true));
    }

    /** Returns when the page before is gone. */
    public void open(String address) {
        call("Page.navigate", Json.object().put("url", address));
    }

    /** Returns when the page before is gone. */
    public void reload() {
        evaluate("window.isOld = true");
        call("Page.reload", Json.object());
        awaitTrue("!window.isOld");
    }

    /** The address of the page in the DevTools protocol; empty if the browser is still starting. */
    private String target() throws IOException, InterruptedException {
        String port = Files.readAllLines(profile.resolve("DevToolsActivePort")).getFirst();
        HttpRequest list = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/json/list"))
                .build();
        for (JsonNode target :
                Json.read(http.send(list, BodyHandlers.ofString()).body())) {
            if (target.path("type").asText().equals("page")) {
                return target.path("webSocketDebuggerUrl").asText();
            }
        }
        return "";
    }

    private final class Receiver implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                JsonNode message = Json.read(text.toString());
                if (message.has("id")) { // all others are events
                    answers.add(message);
                }
                text.setLength(0);
            }
            socket.request(1);
            return null;
        }
    }

    /** The value of a JavaScript expression in the page; that of a promise is awaited. */
    public JsonNode evaluate(String expression) {
        return call(
                        "Runtime.evaluate",
                        Json.object()
                                .put("expression", expression)
                                .put("returnByValue", true)
                                .put("awaitPromise", true))
                .at("/result/value");
    }

    /** Lets the page see that its user prefers {@code light} or {@code dark}. */
    public void prefer(String scheme) {
        ObjectNode media = Json.object();
        media.putArray("features")
                .addObject()
                .put("name", "prefers-color-scheme")
                .put("value", scheme);
        call("Emulation.setEmulatedMedia", media);
    }

    /** Presses and releases a key, as a user does. */
    public void press(KeyName key) {
        ObjectNode event = Json.object()
                .put("key", key.name())
                .put("code", key.name())
                .put("windowsVirtualKeyCode", key.code)
                .put("type", "keyDown");
        call("Input.dispatchKeyEvent", key == KeyName.Enter ? event.deepCopy().put("text", "\r") : event);
        call("Input.dispatchKeyEvent", event.put("type", "keyUp"));
    }

    /** Keys by their names in the DOM. */
    public enum KeyName {
        Tab(9),
        Enter(13),
        Escape(27),
        End(35),
        Home(36),
        ArrowLeft(37),
        ArrowRight(39),
        ArrowDown(40);

        private final int code;

        KeyName(int code) {
            this.code = code;
        }
    }

    /** The result of a command of the DevTools protocol. */
    public JsonNode call(String method, ObjectNode params) {
        ObjectNode request = Json.object().put("id", ++requests).put("method", method);
        request.set("params", params);
        devTools.sendText(request.toString(), true).join();
        try {
            JsonNode answer = answers.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            while (answer != null && answer.path("id").asInt() != requests) { // that of an interrupted call
                answer = answers.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
            if (answer == null || answer.path("result").has("exceptionDetails")) {
                throw new AssertionError(method + ' ' + params + ": " + answer);
            }
            return answer.path("result");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** What the page shows, with each run of white space as one space. */
    public String text() {
        return evaluate("document.body?.innerText.replace(/\\s+/g, ' ') ?? ''").asText();
    }

    /** Waits until the page contains a text. It may be on its way to another page. */
    public void awaitText(String text) {
        patiently().until(this::text, shown -> shown.contains(text));
    }

    /** Waits until a JavaScript expression is true. */
    public void awaitTrue(String expression) {
        patiently()
                .untilAsserted(() -> assertTrue(
                        evaluate("Boolean(" + expression + ")").asBoolean(),
                        () -> expression + " is false. The page shows: " + text() + "\nIt has loaded: " + loaded()));
    }

    /** The page's last requests with their status codes, which are 0 for those that the browser has aborted. */
    private JsonNode loaded() {
        return evaluate("performance.getEntries().filter(one => 'responseStatus' in one).slice(-10)"
                + ".map(one => one.name + ' ' + one.responseStatus)");
    }

    /** Waits as long as a browser may need on a busy machine. */
    public static ConditionFactory patiently() {
        return await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInSameThread();
    }

    /** Clicks the button or link whose name begins with a text, as soon as it can be used. An open dialog hides the others. */
    public void click(String name) {
        awaitTrue("""
                [...(document.querySelector('dialog[open]') ?? document).querySelectorAll('button, a')]
                  .filter(one => one.ariaDisabled !== 'true' && (one.ariaLabel ?? one.textContent).trim().startsWith(%s))
                  .slice(0, 1).map(one => one.click()).length""".formatted(quoted(name)));
    }

    /** Types over the content of a field, as soon as it exists. */
    public void fill(String selector, String text) {
        String field = "document.querySelector(" + quoted(selector) + ")";
        awaitTrue(field);
        evaluate(field + ".focus(); " + field + ".select()");
        type(text);
    }

    /** Types where the focus is. */
    public void type(String text) {
        call("Input.insertText", Json.object().put("text", text));
    }

    /** A text as JavaScript. */
    public static String quoted(String text) {
        return TextNode.valueOf(text).toString();
    }

    @Override
    public void close() throws IOException {
        devTools.abort();
        http.shutdownNow();
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
        await("no child writes to the profile any more")
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(DirectoryNotEmptyException.class)
                .untilAsserted(() -> FileTrees.delete(profile));
    }
}
