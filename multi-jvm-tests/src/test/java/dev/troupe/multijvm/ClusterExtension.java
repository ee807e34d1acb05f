package dev.troupe.multijvm;

import dev.troupe.consistency.fault.ChaosCluster;
import java.io.IOException;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides tests with a common cluster, a kubectl and an HTTP client for it, and with a workspace for each test that
 * requests one; stops the cluster after the last test.
 */
public final class ClusterExtension implements ParameterResolver {
    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(ClusterExtension.class);
    private static final AtomicInteger WORKSPACES = new AtomicInteger();
    private static final Set<Class<?>> GIVEN =
            Set.of(ClusterUnderTest.class, ChaosCluster.class, Kubectl.class, Api.class, Workspace.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return GIVEN.contains(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        ExtensionContext.Store store = context.getRoot().getStore(STORE);
        OwnCluster own = context.getRequiredTestClass().getAnnotation(OwnCluster.class);
        OwnCluster.Shape shape = own == null ? OwnCluster.Shape.NONE : own.value();
        Started started = store.computeIfAbsent(shape, ClusterExtension::start, Started.class);
        ClusterUnderTest cluster = started.cluster();
        if (type == ChaosCluster.class) {
            return started.owner();
        } else if (type == Kubectl.class) {
            return Kubectl.of(cluster.kubeconfig());
        } else if (type == Api.class) {
            return cluster.api();
        } else if (type == Workspace.class) {
            return context.getStore(STORE)
                    .computeIfAbsent(
                            Workspace.class,
                            key -> Workspace.create(cluster, cluster.api(), workspaceName(context)),
                            Workspace.class);
        }
        return cluster;
    }

    private static String workspaceName(ExtensionContext context) {
        String test = context.getRequiredTestClass().getSimpleName().replaceFirst("^IT", "");
        return test.toLowerCase(Locale.ROOT) + "-" + WORKSPACES.incrementAndGet();
    }

    /** @param owner removes it */
    private record Started(ClusterUnderTest cluster, AutoCloseable owner) implements AutoCloseable {
        @Override
        public void close() throws Exception {
            try (owner) {
                cluster.requireRest();
            }
        }
    }

    private static Started start(OwnCluster.Shape shape) {
        try {
            if (shape == OwnCluster.Shape.THREE_CONTROL_NODES) {
                ChaosCluster withDisks = ChaosCluster.start(3, false);
                return new Started(
                        ClusterUnderTest.on(withDisks.root(), 3, "embedded").started(), withDisks);
            }
            ClusterUnderTest cluster = ClusterUnderTest.start(shape == OwnCluster.Shape.TWO_WORKERS ? 3 : 1, 1);
            return new Started(cluster, cluster::remove);
        } catch (IOException e) {
            throw new IllegalStateException("cannot start a cluster", e);
        }
    }
}
