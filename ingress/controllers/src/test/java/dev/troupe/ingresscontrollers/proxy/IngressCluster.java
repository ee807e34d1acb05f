package dev.troupe.ingresscontrollers.proxy;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.httpproxy.EventLoops;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.proxy.engine.IngressSettings;
import dev.troupe.proxy.ingress.adapter.ExternalNames;
import dev.troupe.proxy.ingress.plan.ExternalAddresses;
import dev.troupe.testkit.FreePorts;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import dev.troupe.testkit.TlsSecrets;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** A node's proxy for Ingresses, with objects in memory and pods on the loopback interface. */
final class IngressCluster implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String LOCAL = "127.0.0.1";

    final InMemoryCluster objects = new InMemoryCluster(InstantSource.system());
    final RecordedEvents events = new RecordedEvents();
    final LocalProxy proxy;
    final int http = FreePorts.next();
    final int https = FreePorts.next();
    final Vertx vertx = EventLoops.start(1);

    /** For each request whose body has reached a pod whole: the pod's Service, and the path. */
    final List<String> received = new CopyOnWriteArrayList<>();

    private final ActorTestKit testKit = ActorTestKit.create();
    private final TlsSecrets.Pair certificate = TlsSecrets.make("default.example");
    private final HttpClientAgent client =
            vertx.createHttpClient(new HttpClientOptions().setTrustAll(true).setVerifyHost(false));
    private int changes;

    /** The pod's own headers begin with {@code seen-}: those of the request, {@code uri}, {@code pod} and {@code protocol}. */
    record Answer(int code, MultiMap headers, String body) {
        String header(String name) {
            return String.join("|", headers.getAll(name));
        }

        String seen(String name) {
            return header("seen-" + name);
        }

        /** The status, and the new URL or what the pod has got. */
        String outcome() {
            return (code + " " + header("location") + seen("uri")).strip();
        }
    }

    /** Outside names lead to the loopback interface, except {@code *.home.example}, which leads to the cluster. */
    IngressCluster(String settings) {
        IpAddress node = IpAddress.parse("192.0.2.1");
        proxy = new LocalProxy(
                testKit,
                IngressSettings.from(ConfigFactory.parseString(
                                "troupe.ingress { event-loops = 1, connect-timeout = 60s, http-port = %d, https-port = %d, %s }"
                                        .formatted(http, https, settings))
                        .withFallback(ConfigFactory.load())),
                new ExternalNames(
                        name -> List.of(name.endsWith(".home.example") ? node : IpAddress.parse(LOCAL)),
                        () -> address ->
                                address.equals(node) ? Optional.of(ExternalAddresses.OF_CLUSTER) : Optional.empty(),
                        Runnable::run));
        proxy.start("node-1", objects, events);
        ingressClass("troupe");
        service("shop/web", pod("web", false));
    }

    private static ObjectNode object(String apiVersion, String kind, String name, String... annotations) {
        ObjectNode object = Json.object().put("apiVersion", apiVersion).put("kind", kind);
        ObjectNode metadata = object.putObject("metadata").put("name", name.substring(name.indexOf('/') + 1));
        if (name.contains("/")) {
            metadata.put("namespace", name.substring(0, name.indexOf('/')));
        }
        for (String annotation : annotations) {
            String[] parts = annotation.split("=", 2);
            Json.child(metadata, "annotations")
                    .put(parts[0].contains("/") ? parts[0] : IngressClasses.NGINX + parts[0], parts[1]);
        }
        return object;
    }

    void ingressClass(String name, String... annotations) {
        ObjectNode object = object("networking.k8s.io/v1", "IngressClass", name, annotations);
        object.putObject("spec").put("controller", IngressClasses.CONTROLLER);
        objects.put(object);
    }

    /** Starts a server that tells what it has got, and returns its port. */
    int pod(String name, boolean tls) {
        return server(
                tls,
                request -> request.body().onSuccess(body -> {
                    received.add(name + ' ' + request.path());
                    request.headers()
                            .forEach((header, value) ->
                                    request.response().headers().add("seen-" + header, value));
                    request.response()
                            .putHeader("seen-uri", request.uri())
                            .putHeader("seen-pod", name)
                            .putHeader("seen-protocol", request.version() + (request.isSSL() ? " TLS" : ""))
                            .end(body.length() + " bytes");
                }));
    }

    int server(boolean tls, Handler<HttpServerRequest> handler) {
        HttpServerOptions options = new HttpServerOptions()
                .setMaxInitialLineLength(1 << 17)
                .setSsl(tls)
                .setUseAlpn(tls)
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertValue(Buffer.buffer(certificate.certificate()))
                        .setKeyValue(Buffer.buffer(certificate.key())));
        return done(vertx.createHttpServer(options).requestHandler(handler).listen(0, LOCAL))
                .actualPort();
    }

    /** Its port is 80. Each pod has a slice of its own, because they share the address. */
    void service(String name, int... pods) {
        ObjectNode service = object("v1", "Service", name);
        service.putObject("spec").putArray("ports").addObject().put("port", 80);
        objects.put(service);
        for (int port : pods) {
            ObjectNode slice = object("discovery.k8s.io/v1", "EndpointSlice", name + '-' + port)
                    .put("addressType", "IPv4");
            slice.withObject("/metadata/labels")
                    .put("kubernetes.io/service-name", name.substring(name.indexOf('/') + 1));
            slice.putArray("ports").addObject().put("port", port);
            slice.putArray("endpoints").addObject().putArray("addresses").add(LOCAL);
            objects.put(slice);
        }
    }

    void secret(String name, String key, String text) {
        ObjectNode secret = object("v1", "Secret", name);
        secret.putObject("data").put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
        objects.put(secret);
        settle();
    }

    /**
     * @param rule {@code HOST PATH SERVICE}, then perhaps the type of the path
     * @param annotations {@code NAME=VALUE}; a name without a prefix is one of ingress-nginx
     */
    static ObjectNode ingress(String name, String rule, String... annotations) {
        String[] words = rule.split(" ", -1);
        ObjectNode ingress = object("networking.k8s.io/v1", "Ingress", name, annotations);
        ObjectNode path = ingress.putObject("spec")
                .put("ingressClassName", "troupe")
                .putArray("rules")
                .addObject()
                .put("host", words[0])
                .putObject("http")
                .putArray("paths")
                .addObject()
                .put("path", words[1])
                .put("pathType", words.length > 3 ? words[3] : "Prefix");
        path.putObject("backend")
                .putObject("service")
                .put("name", words[2])
                .putObject("port")
                .put("number", 80);
        return ingress;
    }

    /** Writes an {@link #ingress}, and waits until the proxy serves it. */
    void serve(String name, String rule, String... annotations) {
        serve(ingress(name, rule, annotations));
    }

    void serve(ObjectNode ingress) {
        objects.put(ingress);
        settle();
    }

    /** Waits until the proxy has seen all changes, which reach it in their order. */
    void settle() {
        String host = "change-" + ++changes + ".example";
        objects.put(ingress("marker/marker", host + " / none", "enable-global-auth=false"));
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .ignoreExceptions()
                .until(() -> get("http://" + host + "/").code() == 503
                        && get("https://" + host + "/").code() == 503);
    }

    /** @param headers names and values */
    Answer get(String url, String... headers) {
        return done(send("GET", url, HttpClientRequest::send, headers));
    }

    Future<Answer> send(
            String method,
            String url,
            Function<HttpClientRequest, Future<HttpClientResponse>> body,
            String... headers) {
        boolean tls = url.startsWith("https:");
        String[] parts = url.split("/", 4);
        RequestOptions options = new RequestOptions()
                .setServer(SocketAddress.inetSocketAddress(tls ? https : http, LOCAL))
                .setSsl(tls)
                .setMethod(HttpMethod.valueOf(method))
                .setHost(parts[2])
                .setPort(tls ? 443 : 80)
                .setURI('/' + parts[3]);
        for (int i = 0; i < headers.length; i += 2) {
            options.addHeader(headers[i], headers[i + 1]);
        }
        Promise<Answer> answer = Promise.promise();
        // On the event loop, so that no body arrives before its reader.
        vertx.runOnContext(_ -> client.request(options)
                .compose(request -> body.apply(request)
                        .compose(response -> response.body()
                                .map(bytes -> new Answer(response.statusCode(), response.headers(), bytes.toString()))))
                .onComplete(answer::handle));
        return answer.future();
    }

    static <T> T done(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    @Override
    public void close() {
        testKit.shutdownTestKit();
        done(vertx.close());
    }
}
