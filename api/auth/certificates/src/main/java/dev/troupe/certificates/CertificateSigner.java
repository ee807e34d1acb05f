package dev.troupe.certificates;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.authorization.Authorizer;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.CertificateRequest;
import dev.troupe.pki.Pem;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Signs approved CertificateSigningRequests, approves those of nodes that may have a certificate, and deletes old ones.
 */
public final class CertificateSigner implements Reconciler<ResourceKey> {
    /** The signer for users. */
    public static final String CLIENTS = Signer.CLIENT.id();

    private static final Duration RECHECK_INTERVAL = Duration.ofDays(1);

    private final ObjectWriter writer;
    private final Supplier<CertificateAuthority> authority;
    private final Authorizer authorizer;
    private final InstantSource clock;
    private final Map<ResourceKey, StoredObject> requests = new HashMap<>();

    private CertificateSigner(
            Controller.Context context, Supplier<CertificateAuthority> authority, Authorizer authorizer) {
        this.writer = new ObjectWriter(context, "certificate-controller");
        this.authority = authority;
        this.authorizer = authorizer;
        this.clock = context.clock();
    }

    /** @param authorizer tells who may request certificates of nodes without an approval */
    public static Behavior<ReconcileLoop.Message> create(
            Controller.Context context, Supplier<CertificateAuthority> authority, Authorizer authorizer) {
        return ReconcileLoop.create(context, new CertificateSigner(context, authority, authorizer));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(FeedFilter.of(Resources.CERTIFICATE_SIGNING_REQUESTS));
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        ResourceKey key = change.object().key();
        if (change.type() == Change.Type.DELETED) {
            requests.remove(key);
        } else {
            requests.put(key, change.object());
            queue.accept(key);
        }
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject stored = requests.get(key);
        if (stored == null) {
            return ReconcileResult.nothing();
        }
        ObjectNode request = stored.tree();
        Instant now = clock.instant();
        Optional<Instant> end = RequestRetention.end(request);
        if (end.isPresent() && !end.get().isAfter(now)) {
            return ReconcileResult.of(writer.deleteUnchanged(stored));
        }
        Optional<Signer> signer = Signer.of(Json.text(request.path("spec"), "signerName"));
        if (signer.isPresent() && !request.path("status").has("certificate")) {
            if (Conditions.isTrue(request, "Approved") && !Conditions.isTrue(request, "Failed")) {
                ObjectNode patch = Json.object();
                patch.set("status", signed(signer.get(), request, now));
                return ReconcileResult.of(writer.status(key, patch));
            }
            Optional<String> approval = signer.get() == Signer.KUBELET_CLIENT ? approval(request) : Optional.empty();
            if (approval.isPresent()) {
                return ReconcileResult.of(writer.update(key, "approval", approved(request, approval.get(), now)));
            }
        }
        return CompletableFuture.completedFuture(
                ReconcileResult.again(end.map(time -> wait(now, time)).orElse(null)));
    }

    /** Timers cannot wait for a year. */
    private static Duration wait(Instant now, Instant end) {
        Duration left = Duration.between(now, end);
        return left.compareTo(RECHECK_INTERVAL) > 0 ? RECHECK_INTERVAL : left;
    }

    private ObjectNode signed(Signer signer, ObjectNode request, Instant now) {
        try {
            JsonNode spec = request.path("spec");
            CertificateRequest parsed = CertificateRequest.ofSpec(Json.text(spec, "request"));
            signer.check(parsed, usages(spec));
            Duration lifetime = Duration.ofSeconds(
                    spec.path("expirationSeconds").asLong(CertificateAuthority.LEAF_LIFETIME.toSeconds()));
            String certificate = Pem.certificate(signer.sign(authority.get(), parsed, lifetime, now));
            return Json.object()
                    .put(
                            "certificate",
                            Base64.getEncoder().encodeToString(certificate.getBytes(StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException invalid) {
            ArrayNode conditions = Conditions.copy(request.path("status").path("conditions"));
            Conditions.set(conditions, "Failed", "True", now)
                    .put("reason", "SignerValidationFailure")
                    .put("message", Failures.text(invalid))
                    .put("lastUpdateTime", Timestamps.format(now));
            return Json.object().set("conditions", conditions);
        }
    }

    private static Set<String> usages(JsonNode spec) {
        return Set.copyOf(new HashSet<>(Json.texts(spec.path("usages"))));
    }

    /** Why a node's request needs nobody's approval, in Kubernetes' words; empty if it does or is already decided. */
    private Optional<String> approval(ObjectNode request) {
        boolean decided = Stream.of("Approved", "Denied")
                .anyMatch(type -> !Conditions.find(request, type).isMissingNode());
        if (decided) {
            return Optional.empty();
        }
        JsonNode spec = request.path("spec");
        CertificateRequest parsed;
        try {
            parsed = CertificateRequest.ofSpec(Json.text(spec, "request"));
            Signer.KUBELET_CLIENT.check(parsed, usages(spec));
        } catch (IllegalArgumentException forSomebodyToDecide) {
            return Optional.empty();
        }
        UserInfo creator = new UserInfo(
                Json.text(spec, "username"), Json.texts(spec.path("groups")), Json.text(spec, "uid"), Map.of());
        if (creator.user().equals(parsed.user()) && mayCreate(creator, "selfnodeclient")) {
            return Optional.of("Auto approving self kubelet client certificate after SubjectAccessReview.");
        }
        return mayCreate(creator, "nodeclient")
                ? Optional.of("Auto approving kubelet client certificate after SubjectAccessReview.")
                : Optional.empty();
    }

    private boolean mayCreate(UserInfo creator, String subresource) {
        RequestInfo access = new RequestInfo(
                true, "create", "", "certificates.k8s.io", "v1", "", "certificatesigningrequests", "", subresource);
        return authorizer.refusal(creator, access, Query.parse(null)).isEmpty();
    }

    private static ObjectNode approved(ObjectNode request, String message, Instant now) {
        ArrayNode conditions = Conditions.copy(request.path("status").path("conditions"));
        Conditions.set(conditions, "Approved", "True", now)
                .put("reason", "AutoApproved")
                .put("message", message);
        Json.child(request, "status").set("conditions", conditions);
        return request;
    }
}
