package dev.troupe.apiserver.resourcemetrics;

import dev.troupe.api.ApiException;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.render.Page;
import dev.troupe.apiserver.render.ResponseSerializer;
import dev.troupe.apiserver.request.Selection;
import dev.troupe.apiserver.resource.ServedResource;
import dev.troupe.apiserver.verb.AnsweringVerb;
import dev.troupe.apiserver.verb.ApiRequest;
import dev.troupe.apiserver.verb.VerbDependencies;
import dev.troupe.conversion.Conversion;
import dev.troupe.httpserver.Answer;
import dev.troupe.protocol.metrics.NodeUsage;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Serves the usage of nodes or pods, as metrics-server does. Nothing is stored; each request asks the nodes. Names and
 * selectors are those of the measured objects.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/">Resource metrics
 *     pipeline</a>
 */
public final class MetricsVerb implements AnsweringVerb {
    private static final String GROUP = "metrics.k8s.io";

    private final VerbDependencies dependencies;
    private final Source metrics;
    private final ServedResource measured;

    /** Gives the usage of the present, or of an earlier time. */
    @FunctionalInterface
    public interface Source {
        /** @param objects the pods or Nodes that were asked for, on these nodes */
        CompletionStage<List<NodeUsage>> of(Set<String> nodes, List<StoredObject> objects);
    }

    /** @param kind {@link #ofNodes} or {@link #ofPods}; the verb serves all its versions */
    public MetricsVerb(VerbDependencies dependencies, Source metrics, KindDefinition kind) {
        this.dependencies = dependencies;
        this.metrics = metrics;
        KindDefinition object = Kinds.builtIn().get(kind.plural());
        this.measured = new ServedResource(
                object, object.group(), object.version(), object.schema(), Conversion.NONE, List.of());
    }

    /** The kind of nodes' usage, which can only be read. */
    public static KindDefinition ofNodes() {
        return kind("v1", "NodeMetrics", Resources.NODES, false);
    }

    /** The kind of pods' usage, which can only be read. */
    public static KindDefinition ofPods() {
        return kind("v1", "PodMetrics", Resources.PODS, true);
    }

    /** Both kinds in each served version. The versions have the same fields. */
    public static List<KindDefinition> inAllVersions() {
        return List.of(
                ofNodes(),
                ofPods(),
                kind("v1beta1", "NodeMetrics", Resources.NODES, false),
                kind("v1beta1", "PodMetrics", Resources.PODS, true));
    }

    private static KindDefinition kind(String version, String kind, String plural, boolean namespaced) {
        return new KindDefinition(
                GROUP,
                version,
                kind,
                plural,
                "",
                List.of(),
                List.of(),
                namespaced,
                "io.k8s.metrics.pkg.apis.metrics." + version + '.' + kind,
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    @Override
    public CompletionStage<Answer> answer(ApiRequest request) {
        ResponseSerializer serializer = dependencies
                .renderers()
                .choose(request.resource(), request.headers().accept(), request.query());
        Selection selection = Selection.of(request.info(), measured, request.query());
        List<StoredObject> objects = dependencies.feed().list(selection.place()).objects();
        String name = request.info().name();
        if (!name.isEmpty() && objects.isEmpty()) {
            throw ApiException.notFound(measured.key(request.info().namespace(), name));
        }
        return metrics.of(nodes(objects), objects)
                .thenApply(usages -> usages(request.resource().kind(), objects, usages))
                .thenApply(items -> {
                    if (name.isEmpty()) {
                        return Answer.json(200, serializer.list(new Page(0, items, "", null)));
                    }
                    return items.stream()
                            .findFirst()
                            .map(item -> Answer.json(200, serializer.object(item)))
                            .orElseThrow(() -> unknown(objects.getFirst().key()));
                });
    }

    private boolean measuresPods() {
        return measured.kind().resource().equals(Resources.PODS);
    }

    private Set<String> nodes(List<StoredObject> objects) {
        return objects.stream()
                .map(object -> measuresPods()
                        ? object.header().nodeName()
                        : object.key().name())
                .filter(node -> !node.isEmpty())
                .collect(Collectors.toSet());
    }

    private List<StoredObject> usages(KindDefinition kind, List<StoredObject> objects, List<NodeUsage> nodes) {
        UsageObjects usages = new UsageObjects(kind, nodes, dependencies.clock().instant());
        return objects.stream()
                .map(object -> measuresPods() ? usages.pod(object) : usages.node(object))
                .flatMap(Optional::stream)
                .toList();
    }

    /** In metrics-server's words. */
    private ApiException unknown(ResourceKey key) {
        return ApiException.notFound(
                measuresPods()
                        ? new ResourceKey("podmetrics." + GROUP, key.namespace(), key.namespace() + '/' + key.name())
                        : ResourceKey.clusterScoped("nodemetrics." + GROUP, key.name()));
    }
}
