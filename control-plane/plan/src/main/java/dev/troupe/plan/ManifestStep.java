package dev.troupe.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldValidation;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.codec.ManifestDocument;
import dev.troupe.apiserver.resource.ResourceRegistry;
import dev.troupe.apiserver.resource.ServedResource;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.httpserver.Answer;
import dev.troupe.plan.copy.ClusterCopy;
import dev.troupe.plan.report.FindingSubject;
import dev.troupe.plan.report.PlanReporter;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.protocol.simulation.FindingType;
import dev.troupe.protocol.simulation.PlanReport.ObjectEntry;
import dev.troupe.protocol.simulation.PlanRequest;
import dev.troupe.workload.plan.PodFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Applies the objects of a request to a copy, as its caller. */
final class ManifestStep {
    /** The others may need these. */
    private static final Set<String> FIRST = Set.of("Namespace", "CustomResourceDefinition");

    private static final Set<String> WEBHOOKS = Set.of(Resources.MUTATING_WEBHOOKS, Resources.VALIDATING_WEBHOOKS);

    private final PlanRequest request;
    private final CallerRights rights;
    private final PlanReporter report;
    private final DeclaredFields declared;
    private final Set<ResourceKey> applied = new HashSet<>();
    private final PlannedIngresses ingresses = new PlannedIngresses();
    private final Set<ResourceKey> changed = new HashSet<>();

    ManifestStep(PlanRequest request, CallerRights rights, PlanReporter report) {
        this.request = request;
        this.rights = rights;
        this.report = report;
        this.declared = new DeclaredFields(request.fieldManager());
    }

    /** The objects of the input that were accepted. */
    Set<ResourceKey> applied() {
        return applied;
    }

    /** Those of them that are new or different. */
    Set<ResourceKey> changed() {
        return changed;
    }

    /**
     * Checks the rights for the kinds that the cluster has already, before the plan costs anything.
     *
     * @throws ApiException 403
     */
    void authorize(ResourceRegistry resources, ChangeFeed feed) {
        for (ObjectNode manifest : request.objects()) {
            ServedResource resource = find(resources, manifest);
            if (resource != null && isPathSegment(manifest)) {
                ResourceKey key = key(resource, manifest);
                rights.require(feed.find(key).isPresent() ? "patch" : "create", key);
            }
        }
    }

    /** A refused object is reported, and the others are applied. */
    void run(ClusterCopy copy) {
        ResourceRegistry resources =
                new ResourceRegistry(copy.kinds(), List.of(), List.of(), copy.conversions(), copy.feed());
        List<ObjectNode> manifests = new ArrayList<>(request.objects());
        manifests.sort(Comparator.comparing(manifest -> !FIRST.contains(Json.text(manifest, "kind"))));
        for (ObjectNode manifest : manifests) {
            ServedResource resource = find(resources, manifest);
            String kind = Json.text(manifest, "kind");
            FindingSubject subject = new FindingSubject(
                    kind,
                    resource == null || !resource.kind().namespaced() ? "" : namespace(manifest),
                    name(manifest).isEmpty() ? prefix(manifest) : name(manifest));
            if (resource == null) {
                String version = Json.text(manifest, "apiVersion");
                refuse(subject, "no matches for kind \"" + kind + "\" in version \"" + version + '"');
            } else if (!isPathSegment(manifest)) {
                refuse(subject, "a name or a namespace may not contain '/'");
            } else {
                apply(copy, resource, manifest, subject);
            }
        }
        ingresses.report(copy.feed(), report);
    }

    private void apply(ClusterCopy copy, ServedResource resource, ObjectNode manifest, FindingSubject subject) {
        ResourceKey key = key(resource, manifest);
        StoredObject before = copy.feed().find(key).orElse(null);
        rights.require(before == null ? "create" : "patch", key);
        WriteRequest write;
        try {
            write = write(copy, resource, key, manifest, before);
        } catch (ApiException invalid) {
            refuse(subject, invalid.text());
            return;
        }
        CompletableFuture<WriteResponse> written = copy.write(write);
        if (written.isCompletedExceptionally()) {
            refuse(subject, ObjectWriter.refusal(written.exceptionNow()).text());
            return;
        }
        WriteResponse response = written.resultNow();
        applied.add(key);
        boolean same = before != null && content(before).equals(content(response.object()));
        String result = before == null ? ObjectEntry.CREATED : ObjectEntry.CHANGED;
        int position = report.object(subject, same ? ObjectEntry.UNCHANGED : result);
        List<String> warnings = new ArrayList<>(response.warnings());
        if (key.resource().equals(Resources.INGRESSES)) {
            warnings.removeAll(ingresses.add(response.object(), subject, position, copy.feed()));
        }
        warnings.forEach(warning -> report.add(FindingType.WARNING, subject, warning));
        if (same) {
            return;
        }
        changed.add(key);
        if (WEBHOOKS.contains(key.resource())) {
            report.add(FindingType.NOT_SIMULATED, subject, "the plan asks only the webhooks that the cluster has now");
        }
    }

    private WriteRequest write(
            ClusterCopy copy,
            ServedResource resource,
            ResourceKey key,
            ObjectNode manifest,
            @Nullable StoredObject before) {
        // As with kubectl apply, a uid or resourceVersion must be that of the object only if the object exists.
        ObjectNode sent = before == null ? ManifestDocument.withoutIdentity(manifest) : manifest.deepCopy();
        ObjectNode metadata = Json.child(sent, "metadata").put("name", key.name());
        metadata.remove(List.of("managedFields", "namespace"));
        if (!key.namespace().isEmpty()) {
            metadata.put("namespace", key.namespace());
        }
        ObjectNode decoded = resource.format()
                .decode(Json.write(sent), Answer.JSON, FieldValidation.STRICT)
                .object();
        ObjectNode object = resource.conversion().toWritten(decoded);
        WriteOptions options = resource.mark(rights.options(declared.manager(), before != null, copy.now()));
        if (before == null) {
            return new WriteRequest.Create(key, object, options);
        }
        copy.replace(declared.adopt(before));
        DeclaredFields.keepMarks(before, object);
        return new WriteRequest.Patch(key, "", WriteRequest.PatchType.APPLY, Json.write(object), options);
    }

    private void refuse(FindingSubject subject, String message) {
        report.object(subject, ObjectEntry.REFUSED);
        report.add(FindingType.REFUSED, subject, message);
    }

    private static JsonNode content(StoredObject object) {
        ObjectNode tree = object.tree();
        Json.child(tree, "metadata").remove(List.of("managedFields", "resourceVersion"));
        return tree;
    }

    private static @Nullable ServedResource find(ResourceRegistry resources, ObjectNode manifest) {
        String kind = Json.text(manifest, "kind");
        String version = Json.text(manifest, "apiVersion");
        return resources.all().stream()
                .filter(resource -> resource.kind().kind().equals(kind)
                        && resource.apiVersion().equals(version))
                .findFirst()
                .orElse(null);
    }

    private boolean isPathSegment(ObjectNode manifest) {
        return !(name(manifest) + prefix(manifest) + namespace(manifest)).contains("/");
    }

    private ResourceKey key(ServedResource resource, ObjectNode manifest) {
        String name = name(manifest).isEmpty()
                ? PodFactory.generateName(prefix(manifest), ThreadLocalRandom.current())
                : name(manifest);
        return resource.key(resource.kind().namespaced() ? namespace(manifest) : "", name);
    }

    private String namespace(ObjectNode manifest) {
        String own = Json.text(manifest.path("metadata"), "namespace");
        return own.isEmpty() ? request.namespace() : own;
    }

    private static String name(ObjectNode manifest) {
        return Json.text(manifest.path("metadata"), "name");
    }

    private static String prefix(ObjectNode manifest) {
        return Json.text(manifest.path("metadata"), "generateName");
    }
}
