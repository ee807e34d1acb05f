package dev.troupe.apiserver.page;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.Builders;
import org.junit.jupiter.api.Test;

/**
 * Measures the web page with 5,000 pods. Not one of the usual tests, since its figures depend on what else the machine does.
 * The history is in memory: {@code ./troupe bench replay} measures a real one.
 */
class WebPageSpeed {
    private static final int PODS = 5000;
    private static final int NODES = 50;
    private static final int JUMPS = 5;

    private static final String COUNT = "document.querySelectorAll('.pods li').length";

    /** Scrolls from the top to the bottom, and returns the times between frames in ms, the longest first. */
    private static final String SCROLL = """
            new Promise(done => {
              const times = [];
              let last;
              const step = now => {
                if (last !== undefined) times.push(now - last);
                last = now;
                const before = scrollY;
                scrollBy(0, 200);
                if (scrollY > before) requestAnimationFrame(step);
                else done(times.sort((a, b) => b - a));
              };
              requestAnimationFrame(step);
            })""";

    /** Moves the slider, and returns the time in ms until the page has drawn the pod that is gone now. */
    private static final String JUMP = """
            new Promise(done => {
              const start = performance.now();
              const slider = document.querySelector('input[type=range]');
              slider.value = Date.now() - 60000;
              slider.dispatchEvent(new Event('input', {bubbles: true}));
              const look = () => {
                if (document.querySelector('.gone-now') === null) requestAnimationFrame(look);
                else setTimeout(() => done(performance.now() - start));
              };
              requestAnimationFrame(look);
            })""";

    @Test
    void measure() throws Exception {
        try (ServerFixture server = new ServerFixture();
                Browser browser = new Browser(server.uri("/ui"))) {
            fill(server);
            browser.awaitText("Log in");
            browser.evaluate("document.querySelector('#token').value = '" + ServerFixture.MASTER_TOKEN + "';"
                    + "document.querySelector('form').requestSubmit()");
            browser.awaitText("10 s back");
            browser.awaitText("default/pod-0");
            browser.call("Performance.enable", Json.object().put("timeDomain", "threadTicks"));

            double busy = busyMillis(browser);
            JsonNode frames = browser.evaluate(SCROLL);
            double each = (busyMillis(browser) - busy) / frames.size();
            System.out.printf(
                    "scroll: %d frames, longest %.0f ms, 99%% under %.0f ms, processor time %.1f ms a frame%n",
                    frames.size(),
                    frames.get(0).asDouble(),
                    frames.get(frames.size() / 100).asDouble(),
                    each);
            browser.evaluate("scrollTo(0, 0)");
            long begin = System.nanoTime();
            server.get("/troupe/replay?kind=Pod");
            System.out.printf("the server's answer for a jump: %d ms%n", (System.nanoTime() - begin) / 1_000_000);
            for (int i = 0; i < JUMPS; i++) {
                busy = busyMillis(browser);
                double millis = browser.evaluate(JUMP).asDouble();
                System.out.printf(
                        "jump: %.0f ms, of which the page's processor time %.0f ms%n",
                        millis, busyMillis(browser) - busy);
                browser.evaluate("[...document.querySelectorAll('button')].find(b => b.innerText == 'Now').click()");
                await().until(() -> browser.evaluate(COUNT).asInt() == PODS);
            }
        }
    }

    private static void fill(ServerFixture server) {
        for (int i = 0; i < NODES; i++) {
            server.history.objects.add(server.cluster.create(Builders.node("node-" + i)));
        }
        for (int i = 0; i < PODS; i++) {
            StoredObject pod =
                    server.cluster.create(Builders.pod("default", "pod-" + i).onNode("node-" + i % NODES));
            server.history.objects.add(pod);
        }
        ObjectNode old = Builders.pod("default", "a").onNode("node-0").tree();
        ((ObjectNode) old.path("metadata")).put("uid", "gone");
        server.history.objects.add(StoredObject.of(Builders.key(old), old).at(1));
    }

    /** The processor time that the page has used. */
    private static double busyMillis(Browser browser) {
        for (JsonNode metric :
                browser.call("Performance.getMetrics", Json.object()).path("metrics")) {
            if (metric.path("name").asText().equals("TaskDuration")) {
                return metric.path("value").asDouble() * 1000;
            }
        }
        throw new IllegalStateException("the browser does not measure its tasks");
    }
}
