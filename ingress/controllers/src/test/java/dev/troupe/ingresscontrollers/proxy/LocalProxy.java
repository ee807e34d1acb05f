package dev.troupe.ingresscontrollers.proxy;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.ingresscontrollers.proxy.plan.RouteBudget;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.node.NodeLease;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.proxy.ProxyServer;
import dev.troupe.proxy.control.ControlSocket;
import dev.troupe.proxy.control.ProxyFacts;
import dev.troupe.proxy.control.ProxyStatus;
import dev.troupe.proxy.control.RouteWriter;
import dev.troupe.proxy.engine.IngressSettings;
import dev.troupe.proxy.ingress.adapter.ExternalNames;
import dev.troupe.service.Reachability;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.TlsSecrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.Behavior;

/** A node's proxy without a process of its own. It ends with the actor system. */
public final class LocalProxy implements ProxyHost {
    public static final ExternalNames NO_NAMES =
            new ExternalNames(_ -> List.of(), () -> _ -> Optional.empty(), Runnable::run);

    public final TakenPorts taken = new TakenPorts();

    private final ActorTestKit testKit;
    private final IngressSettings settings;
    private final Path file;
    private final RouteWriter routes;
    private final ProxyServer server;

    public LocalProxy(ActorTestKit testKit, IngressSettings settings, ExternalNames names) {
        this.testKit = testKit;
        this.settings = settings;
        file = Path.of(System.getProperty("java.io.tmpdir"), "troupe-routes-" + UUID.randomUUID());
        routes = new RouteWriter(file);
        server = new ProxyServer(settings, file, _ -> names);
        testKit.system().classicSystem().registerOnTermination((Runnable) () -> {
            try (server) {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    public LocalProxy start(String node, InMemoryCluster cluster, EventRecorder events) {
        testKit.spawn(actor(this, settings, node, cluster, events, taken));
        return this;
    }

    static Behavior<NodeProxy.Command> actor(
            ProxyHost host,
            IngressSettings settings,
            String node,
            InMemoryCluster cluster,
            EventRecorder events,
            TakenPorts taken) {
        TlsSecrets.Pair byDefault = TlsSecrets.make("default.example");
        return NodeProxy.create(new NodeProxy.Parts(
                settings,
                RouteBudget.of(512L << 20),
                node,
                "127.0.0.1",
                List.of(),
                byDefault.certificate(),
                byDefault.key(),
                host,
                cluster,
                cluster,
                events,
                InstantSource.system(),
                taken,
                new Reachability(NodeLease.FOREVER, cluster::catchUp, _ -> true)));
    }

    long fileBytes() {
        return file.toFile().length();
    }

    ProxyTraffic traffic() {
        return new ProxyTraffic(() -> Optional.of(
                Json.mapper().convertValue(server.answer(ControlSocket.TRAFFIC), new TypeReference<>() {})));
    }

    @Override
    public ProxyStatus serve(Map<ResourceKey, StoredObject> objects, ProxyFacts facts) throws IOException {
        routes.write(objects, facts);
        return server.status();
    }

    @Override
    public boolean isActive() {
        return true;
    }
}
