package dev.troupe.history.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.Builders;
import org.junit.jupiter.api.Test;

/**
 * Measures the web page with 5,000 pods. Not one of the usual tests, since its figures depend on what else the machine does.
 * The history is in memory.
 */
class WebPageSpeed extends PageInBrowser {
    private static final int PODS = 5000;
    private static final int NODES = 50;
    private static final int JUMPS = 5;

    /** Scrolls from the top to the bottom, and returns the times between frames in ms, the longest first. */
    private static final String SCROLL = """
            new Promise(done => {
              const times = [];
              let last;
              const step = now => {
                if (last !== undefined) times.push(now - last);
                last = now;
                const rows = document.querySelector('.rows');
                const before = rows.scrollTop;
                rows.scrollBy(0, 200);
                if (rows.scrollTop > before) requestAnimationFrame(step);
                else done(times.sort((a, b) => b - a));
              };
              requestAnimationFrame(step);
            })""";

    /** Goes to a moment, and returns the time in ms until the page has drawn the pod that is gone now. */
    private static final String JUMP = """
            new Promise(done => {
              const start = performance.now();
              location.hash = '#/k/pods?at=' + new Date(Date.now() - 60000).toISOString();
              const look = () => {
                if (document.querySelector('[aria-rowcount="5002"]') === null) requestAnimationFrame(look);
                else setTimeout(() => done(performance.now() - start));
              };
              requestAnimationFrame(look);
            })""";

    @Test
    void measure() throws Exception {
        fill();
        open("#/k/pods");
        awaitThePresent();
        browser.call("Performance.enable", Json.object().put("timeDomain", "threadTicks"));

        double busy = busyMillis();
        JsonNode frames = browser.evaluate(SCROLL);
        double each = (busyMillis() - busy) / frames.size();
        System.out.printf(
                "scroll: %d frames, longest %.0f ms, 99%% under %.0f ms, processor time %.1f ms a frame%n",
                frames.size(),
                frames.get(0).asDouble(),
                frames.get(frames.size() / 100).asDouble(),
                each);
        browser.evaluate("document.querySelector('.rows').scrollTo(0, 0)");
        long begin = System.nanoTime();
        server.get("/troupe/at/7/api/v1/pods");
        System.out.printf("the server's answer for a jump: %d ms%n", (System.nanoTime() - begin) / 1_000_000);
        for (int i = 0; i < JUMPS; i++) {
            busy = busyMillis();
            double millis = browser.evaluate(JUMP).asDouble();
            System.out.printf(
                    "jump: %.0f ms, of which the page's processor time %.0f ms%n", millis, busyMillis() - busy);
            browser.click("Back to now");
            awaitThePresent();
        }
    }

    private void awaitThePresent() {
        browser.awaitTrue("document.querySelector('[aria-rowcount=\"5001\"]')");
    }

    private void fill() {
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
    private double busyMillis() {
        for (JsonNode metric :
                browser.call("Performance.getMetrics", Json.object()).path("metrics")) {
            if (metric.path("name").asText().equals("TaskDuration")) {
                return metric.path("value").asDouble() * 1000;
            }
        }
        throw new IllegalStateException("the browser does not measure its tasks");
    }
}
