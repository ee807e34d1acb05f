package dev.troupe.multijvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.junit.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The namespace that the JUnit library gives a test, with common steps of tests. */
public final class Workspace {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Api api;
    private final Kubectl kubectl;
    private final String namespace;

    Workspace(Api api, Cluster cluster) {
        this.api = api;
        this.kubectl = Kubectl.of(cluster.kubeconfig());
        this.namespace = cluster.namespace();
    }

    /** The real kubectl, with this default namespace. */
    public Kubectl kubectl() {
        return kubectl;
    }

    public Api api() {
        return api;
    }

    public String namespace() {
        return namespace;
    }

    /** The path of something of the core group in this namespace, such as {@code pods/web}. */
    public String path(String resource) {
        return "/api/v1/namespaces/" + namespace + "/" + resource;
    }

    public Api.Answer get(String resource) {
        return api.get(path(resource));
    }

    public void apply(String manifest) {
        kubectl.apply(manifest);
    }

    public JsonNode pod(String name) {
        return get("pods/" + name).json();
    }

    /** The status of a container of a pod, or a missing node. */
    public JsonNode container(String pod, String container) {
        return containerOf(pod(pod), container);
    }

    private static JsonNode containerOf(JsonNode pod, String container) {
        for (String list : List.of("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")) {
            for (JsonNode status : pod.path("status").path(list)) {
                if (status.path("name").asText().equals(container)) {
                    return status;
                }
            }
        }
        return Json.object().path("none");
    }

    /** Waits until the pod fulfils the condition, and returns it. */
    public JsonNode awaitPod(String name, Predicate<JsonNode> condition) {
        return awaitObject("pods/" + name, condition);
    }

    /** Waits until the object of the core group fulfils the condition, and returns it. */
    public JsonNode awaitObject(String resource, Predicate<JsonNode> condition) {
        return await().atMost(TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .pollDelay(Duration.ZERO)
                .until(() -> get(resource).json(), condition);
    }

    /** Waits until the status of one of the pod's containers fulfils the condition, and returns it. */
    public JsonNode awaitContainer(String pod, String container, Predicate<JsonNode> condition) {
        return containerOf(awaitPod(pod, object -> condition.test(containerOf(object, container))), container);
    }

    public JsonNode awaitReady(String pod) {
        return awaitPod(pod, object -> isTrue(object, "Ready"));
    }

    public JsonNode awaitPhase(String pod, String phase) {
        return awaitPod(pod, object -> object.at("/status/phase").asText().equals(phase));
    }

    public void awaitGone(String resource) {
        awaitTrue(() -> get(resource).code() == 404);
    }

    public void awaitTrue(Callable<Boolean> condition) {
        PollPace pace = new PollPace();
        await().atMost(TIMEOUT).pollInterval(pace).pollDelay(Duration.ZERO).until(pace.of(condition));
    }

    /** Waits for an event about the object whose message contains this text, and returns the event. */
    public JsonNode awaitEvent(String name, String reason, String messagePart) {
        await().atMost(TIMEOUT)
                .pollInterval(POLL_INTERVAL)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(events(name))
                        .extracting(event -> event.path("reason").asText() + ": "
                                + event.path("message").asText())
                        .anyMatch(text -> text.startsWith(reason + ": ") && text.contains(messagePart)));
        return events(name).stream()
                .filter(event -> event.path("reason").asText().equals(reason)
                        && event.path("message").asText().contains(messagePart))
                .findFirst()
                .orElseThrow();
    }

    /** The events about the object. */
    List<JsonNode> events(String name) {
        return get("events?fieldSelector=involvedObject.name%3D" + name)
                .json()
                .path("items")
                .valueStream()
                .toList();
    }

    public static boolean isTrue(JsonNode object, String condition) {
        return Conditions.isTrue(object, condition);
    }

    public String logs(String pod) {
        return kubectl.run("logs", pod);
    }

    /** Waits until the log has this content. A pod is Ready before its programs have written anything. */
    public void awaitLogs(String content, String... podAndOptions) {
        String[] command =
                Stream.concat(Stream.of("logs"), Stream.of(podAndOptions)).toArray(String[]::new);
        awaitSaid(said -> assertThat(said).isEqualTo(content), command);
    }

    /** Waits until the output of kubectl passes the check. Statuses, events and rights follow a write a little later. */
    public void awaitSaid(Consumer<String> check, String... command) {
        PollPace pace = new PollPace();
        Callable<Boolean> checked = pace.of(() -> {
            check.accept(kubectl.attempt("", command).out());
            return true;
        });
        await().atMost(TIMEOUT).pollInterval(pace).pollDelay(Duration.ZERO).untilAsserted(checked::call);
    }

    /** Waits until a web server listens in the pod's first container. */
    public void awaitPort(String pod, int port) {
        awaitTrue(() -> kubectl.attempt("", "exec", pod, "--", "nc", "127.0.0.1", Integer.toString(port))
                        .exitCode()
                == 0);
    }

    /** Runs a shell command line in the pod's first container; it must succeed. */
    public String shell(String pod, String commandLine) {
        return kubectl.run("exec", pod, "--", "sh", "-c", commandLine);
    }

    /**
     * Runs a shell command line that may end the pod's first container. A container's end kills all of its processes,
     * perhaps before the command can return its exit code, so this is ignored.
     */
    public void shellToTheEnd(String pod, String commandLine) {
        kubectl.attempt("", "exec", pod, "--", "sh", "-c", commandLine);
    }

    /** Runs a shell command line in a container of the pod; it must succeed. */
    public String shell(String pod, String container, String commandLine) {
        return kubectl.run("exec", pod, "-c", container, "--", "sh", "-c", commandLine);
    }
}
