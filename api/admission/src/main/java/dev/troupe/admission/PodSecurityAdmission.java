package dev.troupe.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.podsecurity.PodSecurityPolicy;
import dev.troupe.api.podsecurity.PodSecurityStandard;
import dev.troupe.api.podsecurity.PodSecurityViolation;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Pod Security: refuses pods that violate their namespace's {@code enforce} level. Violations of the levels {@code warn}
 * and {@code audit} are reported to the client and to the audit log, also those of workloads' templates.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/security/pod-security-admission/">Pod Security Admission</a>
 */
public final class PodSecurityAdmission implements AdmissionPlugin {
    private static final int NOT_FOUND = 404;
    private static final String AUDIT = "pod-security.kubernetes.io/";
    private static final String SECCOMP = "seccomp.security.alpha.kubernetes.io/";

    /** Where workloads have the template of their pods. */
    private static final Map<String, String> TEMPLATES = Map.of(
            Resources.DEPLOYMENTS,
            "/spec/template",
            Resources.REPLICA_SETS,
            "/spec/template",
            Resources.STATEFUL_SETS,
            "/spec/template",
            Resources.DAEMON_SETS,
            "/spec/template",
            Resources.JOBS,
            "/spec/template",
            Resources.CRON_JOBS,
            "/spec/jobTemplate/spec/template",
            Resources.REPLICATION_CONTROLLERS,
            "/spec/template",
            "podtemplates",
            "/template");

    /** Subresources that change the containers of a pod. */
    private static final Set<String> PARTS = Set.of("", "ephemeralcontainers", "resize");

    private final ObjectClient entities;
    private final ChangeFeed feed;
    private final WrittenObject written;
    private final AuditAnnotations audit;

    PodSecurityAdmission(ObjectClient entities, ChangeFeed feed, WrittenObject written, AuditAnnotations audit) {
        this.entities = entities;
        this.feed = feed;
        this.written = written;
        this.audit = audit;
    }

    @Override
    public CompletionStage<Void> check(WriteRequest request) {
        if (!concerns(request)) {
            return PASS;
        }
        Optional<StoredObject> known = feed.find(namespace(request));
        return known.isPresent()
                ? check(request, policy(known.get()))
                : policy(request).thenCompose(policy -> check(request, policy));
    }

    private static boolean concerns(WriteRequest request) {
        return !(request instanceof WriteRequest.Delete)
                && concerns(request.key().resource(), request.subresource());
    }

    /** Returns whether creations and updates of this resource are checked. */
    public static boolean concerns(String resource, String subresource) {
        return (resource.equals(Resources.PODS) || TEMPLATES.containsKey(resource)) && PARTS.contains(subresource);
    }

    /**
     * The pod or template of a stored object; empty if the write has changed nothing that a level may forbid.
     *
     * @param before null for a new object
     */
    public static Optional<JsonNode> changedPod(String resource, @Nullable JsonNode before, JsonNode after) {
        String place = TEMPLATES.get(resource);
        if (place == null) {
            return Optional.of(after)
                    .filter(pod -> before == null || !facts(before).equals(facts(pod)));
        }
        return Optional.of(after.at(place))
                .filter(template -> template.isObject() && (before == null || !template.equals(before.at(place))));
    }

    private static ResourceKey namespace(WriteRequest request) {
        return ResourceKey.clusterScoped(Resources.NAMESPACES, request.key().namespace());
    }

    private static PodSecurityPolicy policy(StoredObject namespace) {
        return PodSecurityPolicy.of(namespace.header().labels());
    }

    /** Asks the namespace itself, because this node may not have received it yet. */
    private CompletionStage<PodSecurityPolicy> policy(WriteRequest request) {
        return entities.get(namespace(request))
                .thenApply(PodSecurityAdmission::policy)
                .exceptionallyCompose(failure ->
                        Failures.cause(failure) instanceof ApiException refusal && refusal.code() == NOT_FOUND
                                ? CompletableFuture.completedFuture(PodSecurityPolicy.of(Map.of()))
                                : CompletableFuture.failedFuture(failure));
    }

    private CompletionStage<Void> check(WriteRequest request, PodSecurityPolicy policy) {
        boolean isPod = request.key().resource().equals(Resources.PODS);
        boolean silent = isPrivileged(policy.audit()) && (!isPod || isPrivileged(policy.enforce()));
        Optional<JsonNode> pod = silent ? Optional.empty() : pod(request);
        if (pod.isEmpty()) {
            return PASS;
        }
        if (!policy.errors().isEmpty()) {
            String errors =
                    policy.errors().stream().map(error -> error.message()).collect(Collectors.joining(", "));
            audit.add(request, AUDIT + "error", "Failed to parse policy: " + errors);
        }
        violation(policy.audit(), pod.get())
                .ifPresent(
                        found -> audit.add(request, AUDIT + "audit-violations", "would violate PodSecurity " + found));
        if (!isPod) {
            return PASS;
        }
        audit.add(request, AUDIT + "enforce-policy", policy.enforce().toString());
        return violation(policy.enforce(), pod.get())
                .<CompletionStage<Void>>map(found -> CompletableFuture.failedFuture(
                        ApiException.forbidden(request.key(), "violates PodSecurity " + found)))
                .orElse(PASS);
    }

    @Override
    public List<String> warnings(WriteRequest request) {
        return concerns(request)
                ? feed.find(namespace(request))
                        .map(known -> warnings(request, policy(known)))
                        .orElse(List.of())
                : List.of();
    }

    @Override
    public CompletionStage<List<String>> slowWarnings(WriteRequest request) {
        return concerns(request) && feed.find(namespace(request)).isEmpty()
                ? policy(request).thenApply(policy -> warnings(request, policy))
                : NO_WARNINGS;
    }

    private List<String> warnings(WriteRequest request, PodSecurityPolicy policy) {
        PodSecurityStandard warn = policy.warn();
        return isPrivileged(warn)
                ? List.of()
                : pod(request)
                        .flatMap(pod -> violation(warn, pod))
                        .map(found -> List.of("would violate PodSecurity " + found))
                        .orElse(List.of());
    }

    private static boolean isPrivileged(PodSecurityStandard standard) {
        return standard.equals(PodSecurityStandard.PRIVILEGED);
    }

    /** The standard and what a pod or template does against it; empty if it does nothing. */
    public static Optional<String> violation(PodSecurityStandard standard, JsonNode pod) {
        List<PodSecurityViolation> violations = standard.violations(pod.path("metadata"), pod.path("spec"));
        return violations.isEmpty()
                ? Optional.empty()
                : Optional.of("\"" + standard + "\": "
                        + violations.stream()
                                .map(PodSecurityViolation::toString)
                                .collect(Collectors.joining(", ")));
    }

    /** The pod, or the template of pods, that a request creates or changes. */
    private Optional<JsonNode> pod(WriteRequest request) {
        ResourceKey key = request.key();
        if (!key.resource().equals(Resources.PODS)) {
            return request.subresource().isEmpty()
                    ? written.of(request)
                            .map(object -> object.at(TEMPLATES.getOrDefault(key.resource(), "/none")))
                            .filter(JsonNode::isObject)
                    : Optional.empty();
        }
        Optional<ObjectNode> pod = written.of(request);
        return feed.find(key)
                .map(StoredObject::tree)
                .map(before -> pod.filter(next -> !facts(before).equals(facts(next)))
                        .map(next -> (JsonNode) merged(before, next)))
                .orElseGet(() -> pod.map(next -> next));
    }

    /** A client may send only the new ephemeral containers. */
    private static ObjectNode merged(ObjectNode before, ObjectNode next) {
        if (next.path("spec").has("containers")) {
            return next;
        }
        Json.child(before, "spec").set("ephemeralContainers", next.path("spec").path("ephemeralContainers"));
        return before;
    }

    /** What a pod's update may change and a level may forbid: images and seccomp annotations. */
    private static List<String> facts(JsonNode pod) {
        List<String> facts = new ArrayList<>();
        for (String list : new String[] {"initContainers", "containers", "ephemeralContainers"}) {
            for (JsonNode container : pod.path("spec").path(list)) {
                facts.add(list + Json.text(container, "name") + '=' + Json.text(container, "image"));
            }
        }
        pod.path("metadata").path("annotations").properties().stream()
                .filter(annotation -> annotation.getKey().contains(SECCOMP))
                .forEach(annotation -> facts.add(annotation.toString()));
        return facts;
    }
}
