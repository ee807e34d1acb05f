package dev.troupe.plan.copy;

import com.typesafe.config.Config;
import dev.troupe.admission.CopyHooks;
import dev.troupe.api.Kinds;
import dev.troupe.api.StopAfter;
import dev.troupe.authorization.Authorizer;
import dev.troupe.certificates.pod.PodSigner;
import dev.troupe.controllermanager.KindRegistry;
import dev.troupe.controllermanager.ServiceNetworkConfig;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.history.SecretEncryption;
import dev.troupe.protocol.metrics.MetricAdapters;
import dev.troupe.protocol.metrics.ResourceMetrics;
import dev.troupe.rbac.RbacIndex;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a copy takes from the node.
 *
 * @param feed the cluster's; it is only read
 * @param config the node's settings
 * @param controllers makes the controllers of objects, by resource, for the kinds of a copy
 */
public record CopyParts(
        ChangeFeed feed,
        Kinds kinds,
        CopyHooks hooks,
        Config config,
        Strategies strategies,
        Function<Kinds, Map<String, Controller>> controllers,
        InstantSource clock) {

    /** Makes the strategies of kinds for a copy. */
    public interface Strategies {
        /** @param context through which addresses and ports are allocated */
        Map<String, ResourceStrategy> of(Supplier<Controller.Context> context, RbacIndex roles);
    }

    /** With the same strategies and controllers as a real cluster has. */
    public static CopyParts of(
            Config config,
            ChangeFeed feed,
            Kinds kinds,
            Authorizer authorizer,
            StopAfter stopAfter,
            InstantSource clock) {
        ServiceNetworkConfig ranges = ServiceNetworkConfig.from(config);
        ResourceMetrics none =
                _ -> CompletableFuture.failedFuture(new IllegalStateException("a copy measures nothing"));
        MetricAdapters noAdapters =
                (_, _) -> CompletableFuture.failedFuture(new IllegalStateException("a copy asks no adapters"));
        return new CopyParts(
                feed,
                kinds,
                new CopyHooks(feed, authorizer),
                config,
                (context, roles) -> KindRegistry.strategies(
                        () -> ranges.allocator(context),
                        ranges.clusterIps(() -> context.get().feed()),
                        ranges.dns(config, () -> context.get().feed()),
                        roles),
                copied -> KindRegistry.controllers(
                        copied, none, noAdapters, stopAfter, PodSigner.NONE, SecretEncryption.NONE),
                clock);
    }
}
