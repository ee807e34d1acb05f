package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.cluster.succession.FormerControlNodes;
import dev.troupe.kubeletapi.NodeTrust;
import dev.troupe.node.server.KubeletServer;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.Era;
import dev.troupe.protocol.network.Announcer;
import dev.troupe.protocol.node.NodeKeys;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restored cluster calls the endpoint of a former control node, over real TLS. */
class FormerControlNodesTest {
    private static final String ENDPOINT = "192.0.2.90";
    private static final ResourceKey OLD = ResourceKey.clusterScoped(Resources.NODES, "old");

    private static final class Link implements Announcer {
        boolean held;
        int announcements;

        @Override
        public void take(String address) {
            held = true;
        }

        @Override
        public void announce(String address) {
            announcements++;
        }

        @Override
        public boolean holds(String address) {
            return held;
        }

        @Override
        public void give(String address) {
            held = false;
        }
    }

    private static FormerControlNodes started(ControlNodesUnderTest control) {
        ChangeFeed restored = (ChangeFeed) Proxy.newProxyInstance(
                ChangeFeed.class.getClassLoader(),
                new Class<?>[] {ChangeFeed.class},
                (_, method, arguments) -> method.getName().equals("head")
                        ? Long.valueOf(Era.SIZE + 3)
                        : method.invoke(control.cluster, arguments));
        NodeTrust own = control.certificates("new").open().link();
        return new FormerControlNodes(
                "192.0.2.1", restored, control.cluster, control.tls(own.identity()), InstantSource.system());
    }

    @Test
    void theHolderOfTheEndpointCallsUntilItGetsAnAnswer(@TempDir Path directory) throws Exception {
        try (ControlNodesUnderTest control = new ControlNodesUnderTest(directory)) {
            KubeletServer former = control.startEndpoint(OLD.name());
            control.cluster.edit(
                    OLD,
                    node -> Json.child(Json.child(node, "metadata"), "labels").put(NodeKeys.CONTROL_LABEL, ""));
            Link link = new Link();
            link.take(ENDPOINT);
            started(control).attempt(link, ENDPOINT); // it still starts, and does not listen
            control.cluster.remove(OLD);

            List<Long> heard = new CopyOnWriteArrayList<>();
            former.whenSuccessorCalls(heard::add);
            FormerControlNodes restarted = started(control);
            link.give(ENDPOINT);
            restarted.attempt(link, ENDPOINT);
            assertThat(heard).as("another node holds the endpoint").isEmpty();

            link.take(ENDPOINT);
            for (int attempt = 0; attempt < 3; attempt++) {
                restarted.attempt(link, ENDPOINT);
            }
            assertThat(heard).containsExactly(Era.SIZE);
            assertThat(link.announcements).isEqualTo(2);
            assertThat(control.cluster
                            .existing(FormerControlNodes.KEY)
                            .tree()
                            .path("data")
                            .size())
                    .as("only the era is left")
                    .isOne();
        }
    }
}
