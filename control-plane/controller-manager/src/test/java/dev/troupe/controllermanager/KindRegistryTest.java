package dev.troupe.controllermanager;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.Resources;
import dev.troupe.api.StopAfter;
import dev.troupe.apiserver.table.TablePrinters;
import dev.troupe.certificates.pod.PodSigner;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.protocol.history.SecretEncryption;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.testkit.InMemoryCluster;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The parts of kinds that other modules than {@code api} contain exist, and get what their constructors ask for. */
class KindRegistryTest {
    private final Kinds kinds = Kinds.builtIn();

    private final Map<String, ResourceStrategy> strategies = KindRegistry.strategies(
            () -> {
                throw new AssertionError("the allocator does not exist while a node starts");
            },
            ServiceNetworkConfig.from(ConfigFactory.load()).clusterIps(() -> {
                throw new AssertionError("a copy has no feed while it starts");
            }),
            ServiceNetworkConfig.from(ConfigFactory.load()).dns(ConfigFactory.load(), () -> {
                throw new AssertionError("a copy has no feed while it starts");
            }),
            new RbacIndex(new InMemoryCluster(InstantSource.system())));

    @Test
    void aKindWithSubresourcesThatChangeItHasAStrategy() {
        for (KindDefinition kind : kinds.all()) {
            if (kind.subresource("scale") != null || kind.subresource("approval") != null) {
                assertThat(strategies.get(kind.resource()))
                        .as(kind.resource())
                        .isNotNull()
                        .isNotSameAs(ResourceStrategy.COUNTED);
            }
        }
    }

    @Test
    void eachControlledKindGetsItsController() {
        assertThat(KindRegistry.controllers(
                                kinds,
                                nodes -> CompletableFuture.completedFuture(List.of()),
                                (_, _) -> CompletableFuture.completedFuture(List.of()),
                                StopAfter.NEVER,
                                PodSigner.NONE,
                                SecretEncryption.NONE)
                        .keySet())
                .isEqualTo(KindRegistry.controlled(kinds))
                .contains(Resources.DEPLOYMENTS)
                .doesNotContain(Resources.CONFIG_MAPS);
    }

    @Test
    void eachKindHasAPrinter() {
        TablePrinters printers = new TablePrinters();

        assertThat(kinds.all())
                .allSatisfy(kind ->
                        assertThat(printers.of(kind, kind.version()).columns()).isNotEmpty());
    }
}
