package dev.troupe.service.adapter;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.Json;
import dev.troupe.service.adapter.PortHolders.Port;
import dev.troupe.service.adapter.PortHolders.Protocol;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Answers the health checks of load balancers: 200 if this node has backends of a Service, 503 if not.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/">Preserving the
 *     client source IP</a>
 */
public final class ServiceHealthServer implements AutoCloseable {
    private static final int OK = 200;
    private static final int UNAVAILABLE = 503;

    private final Executor executor = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Answering> answering = new HashMap<>();
    private final Map<String, Port> wanted = new HashMap<>();
    private final String address;
    private final TakenPorts taken;

    /**
     * @param address the address of the node; another program may use the port on another address
     * @param taken receives ports that others use
     */
    public ServiceHealthServer(String address, TakenPorts taken) {
        this.address = address;
        this.taken = taken;
    }

    private static final class Answering {
        private final int port;
        private final HttpServer server;
        private volatile Map<IpFamily, Integer> backends = Map.of();

        private Answering(int port, HttpServer server) {
            this.port = port;
            this.server = server;
        }

        /** A pod may lack one family. A check over a family that the Service lacks is about the other. */
        private int backendsFor(HttpExchange exchange) {
            Map<IpFamily, Integer> all = backends;
            IpFamily asked = IpFamily.of(IpAddress.of(exchange.getLocalAddress().getAddress()));
            return all.getOrDefault(asked, all.values().stream().findFirst().orElse(0));
        }
    }

    /**
     * Sets the answer on a Service's port. One caller at a time.
     *
     * @param service {@code namespace/name}
     * @param port the Service's port for health checks on this node, or 0 for none
     * @param backends how many of its pods on this node are ready, for each of its families
     * @return whether the port is open; retry if another program uses it
     */
    public boolean update(String service, int port, Map<IpFamily, Integer> backends) {
        Answering now = answering.get(service);
        Port waiting = wanted.get(service);
        if (waiting != null && waiting.number() != port) {
            taken.settled(part(service), waiting);
            wanted.remove(service);
        }
        if (now != null && now.port != port) {
            now.server.stop(0);
            answering.remove(service);
            now = null;
        }
        if (now == null && port != 0) {
            now = start(service, port);
        }
        if (now != null) {
            now.backends = Map.copyOf(backends);
        }
        return now != null || port == 0;
    }

    private @Nullable Answering start(String service, int port) {
        try {
            HttpServer server = bind(port);
            Answering started = new Answering(port, server);
            server.createContext("/", exchange -> answer(exchange, service, started.backendsFor(exchange)));
            server.setExecutor(executor);
            server.start();
            answering.put(service, started);
            Port waited = wanted.remove(service);
            if (waited != null) {
                taken.settled(part(service), waited);
            }
            return started;
        } catch (IOException e) {
            Port missing = new Port(Protocol.TCP, address, port);
            wanted.put(service, missing);
            taken.missing(part(service), missing, e);
            return null;
        }
    }

    private static String part(String service) {
        return "the health of Service " + service;
    }

    private HttpServer bind(int port) throws IOException {
        try {
            return HttpServer.create(new InetSocketAddress(port), 0);
        } catch (BindException e) {
            return HttpServer.create(new InetSocketAddress(address, port), 0);
        }
    }

    private static void answer(HttpExchange exchange, String service, int backends) throws IOException {
        ObjectNode body = Json.object();
        int slash = service.indexOf('/');
        body.putObject("service")
                .put("namespace", service.substring(0, slash))
                .put("name", service.substring(slash + 1));
        body.put("localEndpoints", backends);
        byte[] bytes = Json.write(body);
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(backends > 0 ? OK : UNAVAILABLE, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        answering.values().forEach(each -> each.server.stop(0));
        answering.clear();
    }
}
