package dev.troupe.apiserver.page;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import org.jspecify.annotations.Nullable;

/** A page in a real browser, Chromium without a window, which is driven by the DevTools protocol. */
final class Browser implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path profile;
    private final Process process;
    private final HttpClient http = HttpClient.newHttpClient();
    private final BlockingQueue<JsonNode> answers = new LinkedBlockingQueue<>();
    private final WebSocket devTools;
    private int requests;

    Browser(URI page) throws IOException {
        profile = Files.createTempDirectory("troupe-browser");
        process = new ProcessBuilder(
                        "chromium",
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        "--ignore-certificate-errors",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        page.toString())
                .redirectErrorStream(true)
                .redirectOutput(profile.resolve("log").toFile())
                .start();
        devTools = http.newWebSocketBuilder()
                .buildAsync(
                        URI.create(
                                await().atMost(TIMEOUT).ignoreExceptions().until(this::target, url -> !url.isEmpty())),
                        new Receiver())
                .join();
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
                answers.add(Json.read(text.toString()));
                text.setLength(0);
            }
            socket.request(1);
            return null;
        }
    }

    /** The value of a JavaScript expression in the page; that of a promise is awaited. */
    JsonNode evaluate(String expression) {
        return call(
                        "Runtime.evaluate",
                        Json.object()
                                .put("expression", expression)
                                .put("returnByValue", true)
                                .put("awaitPromise", true))
                .at("/result/value");
    }

    /** Lets the page see that its user prefers {@code light} or {@code dark}. */
    void prefer(String scheme) {
        ObjectNode media = Json.object();
        media.putArray("features")
                .addObject()
                .put("name", "prefers-color-scheme")
                .put("value", scheme);
        call("Emulation.setEmulatedMedia", media);
    }

    /** Presses and releases a key, as a user does. */
    void press(KeyName key) {
        ObjectNode event = Json.object()
                .put("key", key.name())
                .put("code", key.name())
                .put("windowsVirtualKeyCode", key.code)
                .put("type", "keyDown");
        call("Input.dispatchKeyEvent", key == KeyName.Enter ? event.deepCopy().put("text", "\r") : event);
        call("Input.dispatchKeyEvent", event.put("type", "keyUp"));
    }

    /** Keys by their names in the DOM. */
    enum KeyName {
        Tab(9),
        Enter(13),
        Escape(27),
        ArrowLeft(37),
        ArrowRight(39),
        ArrowDown(40);

        private final int code;

        KeyName(int code) {
            this.code = code;
        }
    }

    /** The result of a command of the DevTools protocol. */
    JsonNode call(String method, ObjectNode params) {
        ObjectNode request = Json.object().put("id", ++requests).put("method", method);
        request.set("params", params);
        devTools.sendText(request.toString(), true).join();
        try {
            JsonNode answer = answers.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (answer == null || answer.path("result").has("exceptionDetails")) {
                throw new AssertionError(method + ' ' + params + ": " + answer);
            }
            return answer.path("result");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Waits until the page contains a text. */
    void awaitText(String text) {
        await().atMost(TIMEOUT)
                .until(() -> evaluate("document.body?.innerText ?? ''").asText(), shown -> shown.contains(text));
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
                .ignoreExceptionsInstanceOf(DirectoryNotEmptyException.class)
                .untilAsserted(() -> FileTrees.delete(profile));
    }
}
