package dev.troupe.undoplanner.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the manager of an object in one state of the cluster. */
@FunctionalInterface
public interface Managers {
    /** The objects in that place with a wanted name, as far as the user may read them. */
    List<StoredObject> read(FeedFilter place, Predicate<ResourceKey> wanted);

    static Managers in(ChangeFeed feed, Predicate<ResourceKey> readable) {
        return (place, wanted) -> feed.list(place.matching(each -> wanted.test(each.key()))).objects().stream()
                .filter(each -> readable.test(each.key()))
                .toList();
    }

    default Optional<Manager> of(StoredObject object) {
        return argo(object)
                .or(() -> flux(object, SyncTool.KUSTOMIZATION, "kustomize.toolkit.fluxcd.io/"))
                .or(() -> flux(object, SyncTool.HELM_RELEASE, "helm.toolkit.fluxcd.io/"))
                .or(() -> helm(object));
    }

    /** Argo CD's own namespace and the key of its label are settings, so any will do. */
    private Optional<Manager> argo(StoredObject object) {
        String id = object.metadata().annotation("argocd.argoproj.io/tracking-id");
        // Controllers copy annotations to the objects that they derive.
        boolean tracked = id.contains('/' + object.kind() + ':')
                && id.endsWith('/' + object.key().name());
        String name = id.split(":", 2)[0];
        Collection<String> names =
                tracked ? List.of(name) : object.metadata().labels().values();
        Predicate<ResourceKey> named =
                key -> names.contains(key.name()) || names.contains(key.namespace() + '_' + key.name());
        return read(FeedFilter.of(SyncTool.ARGO_CD.resource), named).stream()
                .sorted(Comparator.comparing(app -> app.metadata().creationTimestampText()))
                .map(app -> new Manager(
                        SyncTool.ARGO_CD,
                        app.key().namespace() + '/' + app.key().name(),
                        app.view(),
                        declares(app.view(), object)))
                .max(Comparator.comparing(Manager::confirmed))
                .or(() -> Optional.of(new Manager(SyncTool.ARGO_CD, name.replace('_', '/'), Json.object(), false)))
                .filter(manager -> tracked || manager.confirmed());
    }

    /** An Application also lists objects that merely bear its name, as ones to prune. */
    private static boolean declares(JsonNode app, StoredObject object) {
        boolean local = app.at("/spec/destination/server").asText().equals("https://kubernetes.default.svc")
                || app.at("/spec/destination/name").asText().equals("in-cluster");
        return local
                && app.at("/status/resources")
                        .valueStream()
                        .filter(entry -> !entry.path("requiresPruning").asBoolean())
                        .map(entry -> Stream.of("namespace", "name", "group", "kind")
                                .map(field -> Json.text(entry, field))
                                .toList())
                        .anyMatch(identity(object)::equals);
    }

    private Optional<Manager> flux(StoredObject object, SyncTool tool, String prefix) {
        String name = object.metadata().labels().getOrDefault(prefix + "name", "");
        String namespace = object.metadata().labels().getOrDefault(prefix + "namespace", "");
        if (name.isEmpty()
                || namespace.isEmpty()
                || object.metadata().annotation(prefix + "reconcile").equals("disabled")) {
            return Optional.empty();
        }
        List<StoredObject> found =
                read(FeedFilter.of(tool.resource).inNamespace(namespace).named(name), _ -> true);
        JsonNode state = found.isEmpty() ? Json.object() : found.getFirst().view();
        String id = String.join("_", identity(object)).replace(":", "__");
        boolean listed = state.at("/status/inventory").findValuesAsText("id").contains(id);
        boolean local = !state.path("spec").has("kubeConfig");
        return Optional.of(new Manager(tool, namespace + '/' + name, state, listed && local));
    }

    /** Helm stores a release before it applies the objects. */
    private Optional<Manager> helm(StoredObject object) {
        String name = object.metadata().annotation("meta.helm.sh/release-name");
        String namespace = object.metadata().annotation("meta.helm.sh/release-namespace");
        if (name.isEmpty() || namespace.isEmpty()) {
            return Optional.empty();
        }
        Predicate<ResourceKey> named = key -> key.name().startsWith("sh.helm.release.v1." + name + ".v");
        JsonNode labels = read(FeedFilter.of(SyncTool.HELM.resource).inNamespace(namespace), named).stream()
                .map(secret -> secret.metadata().copyLabels())
                .filter(each -> Json.text(each, "name").equals(name))
                .max(Comparator.comparingInt(each -> each.path("version").asInt()))
                .orElseGet(Json::object);
        return Optional.of(new Manager(SyncTool.HELM, namespace + '/' + name, labels, !labels.isEmpty()));
    }

    private static List<String> identity(StoredObject object) {
        ResourceKey key = object.key();
        return List.of(key.namespace(), key.name(), key.resource().replaceFirst("[^.]*\\.?", ""), object.kind());
    }
}
