package dev.troupe.ingresscontrollers.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.host.process.ProcessExit;
import dev.troupe.host.process.Subprocess;
import dev.troupe.httpproxy.EventLoops;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.metrics.RequestCounts;
import dev.troupe.protocol.usage.RouteCount;
import dev.troupe.proxy.engine.IngressSettings;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.testkit.FreePorts;
import dev.troupe.testkit.InMemoryCluster;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The real process in its sandbox, while its node comes and goes. */
@Execution(ExecutionMode.SAME_THREAD)
final class ITProxyProcess {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final ActorTestKit testKit = ActorTestKit.create();
    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final Vertx vertx = EventLoops.start(1);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<Void> endOfDownload = new CompletableFuture<>();
    private final int http = FreePorts.next();
    private final int https = FreePorts.next();
    private Path run;
    private HttpServer pod;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        run = directory;
        Files.createDirectory(run.resolve("lib"));
        for (String entry : System.getProperty("java.class.path").split(":", -1)) {
            if (entry.endsWith(".jar")) {
                Files.copy(
                        Path.of(entry),
                        run.resolve("lib").resolve(Path.of(entry).getFileName()),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
        pod = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        pod.setExecutor(threads);
        pod.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write('a');
                if (exchange.getRequestURI().getPath().equals("/download")) {
                    body.flush();
                    endOfDownload.join();
                    body.write('z');
                }
            }
        });
        pod.start();
        Json.read("""
                [{"apiVersion": "networking.k8s.io/v1", "kind": "IngressClass", "metadata": {"name": "troupe"},
                  "spec": {"controller": "troupe.dev/ingress"}},
                 {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"namespace": "shop", "name": "web"},
                  "spec": {"ingressClassName": "troupe", "defaultBackend": {"service": {"name": "web", "port": {"number": 80}}}}},
                 {"apiVersion": "v1", "kind": "Secret", "metadata": {"namespace": "shop", "name": "unrelated"}},
                 {"apiVersion": "v1", "kind": "Service", "metadata": {"namespace": "shop", "name": "web"}, "spec": {"ports": [{"port": 80}]}},
                 {"apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
                  "metadata": {"namespace": "shop", "name": "web", "labels": {"kubernetes.io/service-name": "web"}},
                  "addressType": "IPv4", "ports": [{"port": %d}], "endpoints": [{"addresses": ["127.0.0.1"]}]}]""".formatted(pod.getAddress().getPort())).forEach(object -> cluster.put((ObjectNode) object));
    }

    @AfterEach
    void stop() throws IOException {
        endOfDownload.complete(null);
        testKit.shutdownTestKit();
        ProxyProcess.shutDown(run, Duration.ZERO);
        vertx.close().await();
        pod.stop(0);
        threads.shutdownNow();
    }

    private ActorRef<NodeProxy.Command> startNode(String settings) throws IOException {
        Config config = ConfigFactory.parseString(
                        "troupe { log-level = INFO, ingress { http-port = %d, https-port = %d, connect-timeout = 60s, %s } }"
                                .formatted(http, https, settings))
                .withFallback(ConfigFactory.load());
        Path jar = run.resolve("lib").resolve(ProxyCommand.ownJar().getFileName());
        ProxyHost host = new ProxySupervisor(run, new ProxyCommand(config, jar, run.resolve("access")));
        return testKit.spawn(LocalProxy.actor(
                host, IngressSettings.from(config), "node-1", cluster, EventRecorder.NONE, new TakenPorts()));
    }

    private InputStream open(String path) throws IOException {
        URLConnection connection =
                URI.create("http://127.0.0.1:" + http + path).toURL().openConnection();
        connection.setRequestProperty("Connection", "close");
        return connection.getInputStream();
    }

    private void awaitPage() {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(open("/")).hasContent("a"));
    }

    private List<ProcessHandle> proxies() throws IOException {
        return ProxyProcess.all(run).stream()
                .flatMap(process -> process.keeper().running().stream())
                .flatMap(ProcessHandle::children)
                .filter(child -> child.info().command().orElse("").endsWith("/java"))
                .toList();
    }

    @Test
    void runsWithoutRightsAndWithoutItsNodeAndOnlyWhileThereAreRoutes() throws Exception {
        ActorRef<NodeProxy.Command> node = startNode("access-log = true");
        awaitPage();
        ProcessHandle first = proxies().getFirst();
        Path proc = Path.of("/proc/" + first.pid());
        assertThat(first.info().user()).contains("troupe-proxy");
        assertThat(Files.readAllLines(proc.resolve("status")))
                .contains("CapEff:\t0000000000000400", "CapBnd:\t0000000000000400", "NoNewPrivs:\t1");
        assertThat(Files.readAllLines(proc.resolve("cgroup")))
                .anyMatch(line -> line.matches("\\d+:(memory)?:/troupe-proxy-.*"));
        assertThat(Path.of(proc + "/root" + run).toFile().list()).containsExactly("lib");
        assertThat(proc.resolve("root/var/lib")).doesNotExist();
        assertThat(proc.resolve("root/" + ProxyCommand.ROUTES))
                .content()
                .contains("shop/web")
                .doesNotContain("unrelated");
        assertThat(ProxyTraffic.of(run).usage().values()).containsExactly(new RouteCount(1, 0));
        assertThat(ProxyTraffic.recent(run, "shop"))
                .hasEntrySatisfying(
                        "127.0.0.1",
                        counts -> assertThat(counts.requests(0, RequestCounts.PERIODS))
                                .isOne());
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(run.resolve("access/access.log")).content().contains("Ingress/shop/web"));

        testKit.stop(node, TIMEOUT);
        first.destroyForcibly();
        assertThat(ProcessExit.await(first, TIMEOUT)).isTrue();
        awaitPage();

        List<ProcessHandle> second = proxies();
        cluster.remove(new ResourceKey(Resources.SERVICES, "shop", "web"));
        startNode("access-log = true");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(() -> open("/").close()).hasMessageContaining("code: 503"));
        assertThat(proxies()).as("the next run of the node adopts the process").isEqualTo(second);

        cluster.remove(new ResourceKey(Resources.INGRESSES, "shop", "web"));
        await().atMost(TIMEOUT).until(() -> !Files.exists(ProxyProcess.parent(run)));
        assertThat(second).allMatch(ProcessExit::hasEnded);
    }

    @Test
    void isReplacedWithoutAFailedRequest() throws Exception {
        ActorRef<NodeProxy.Command> node = startNode("");
        awaitPage();
        ProcessHandle old = proxies().getFirst();
        ProxyProcess itsFiles = ProxyProcess.all(run).getFirst();
        List<Future<?>> visitors = List.of(
                visit(new HttpClientOptions().setDefaultPort(http).setKeepAlive(false), old),
                visit(new HttpClientOptions().setDefaultPort(https).setSsl(true), old),
                visit(
                        new HttpClientOptions()
                                .setDefaultPort(https)
                                .setSsl(true)
                                .setUseAlpn(true)
                                .setProtocolVersion(HttpVersion.HTTP_2),
                        old));
        try (InputStream download = open("/download")) {
            assertThat(Subprocess.output(
                            "ss", "-tno", "dport", ":" + pod.getAddress().getPort()))
                    .as("the proxy notices within seconds if the pod's machine loses power")
                    .containsPattern("keepalive,[\\d.]+(sec|ms)");
            testKit.stop(node, TIMEOUT);
            startNode("memory = 256MiB");
            await().atMost(TIMEOUT)
                    .until(() -> itsFiles.isDraining()
                            && ProxyTraffic.of(run).usage().values().stream()
                                    .anyMatch(count -> count.requests() > 100));
            endOfDownload.complete(null);
            assertThat(download).hasContent("az");
        }
        for (Future<?> visitor : visitors) {
            visitor.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
        assertThat(proxies()).hasSize(1).doesNotContain(old);
    }

    /** Sends requests until the process has ended, and repeats none. */
    private Future<?> visit(HttpClientOptions options, ProcessHandle process) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> new Socket("127.0.0.1", options.getDefaultPort()).close());
        HttpClientAgent client = vertx.createHttpClient(options.setDefaultHost("127.0.0.1")
                .setTrustAll(true)
                .setVerifyHost(false)
                .setSslHandshakeTimeout(TIMEOUT.toSeconds()));
        return threads.submit(() -> {
            while (process.isAlive()) {
                CompletableFuture<Buffer> body = new CompletableFuture<>();
                vertx.runOnContext(_ -> client.request(HttpMethod.GET, "/")
                        .compose(request -> request.send().compose(HttpClientResponse::body))
                        .onComplete(body::complete, body::completeExceptionally));
                assertThat(body.join()).hasToString("a");
            }
        });
    }
}
