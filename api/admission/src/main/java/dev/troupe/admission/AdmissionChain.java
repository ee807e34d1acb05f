package dev.troupe.admission;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.admission.dynamic.ConnectAdmission;
import dev.troupe.admission.dynamic.ExpressionInputs;
import dev.troupe.admission.dynamic.HookSource;
import dev.troupe.admission.dynamic.HookTable;
import dev.troupe.admission.dynamic.MutatingAdmission;
import dev.troupe.admission.dynamic.NamespaceLookup;
import dev.troupe.admission.dynamic.StorageVersionConversions;
import dev.troupe.admission.dynamic.TimeLimit;
import dev.troupe.admission.dynamic.ValidatingAdmission;
import dev.troupe.admission.dynamic.VersionedWrites;
import dev.troupe.admission.policy.Policies;
import dev.troupe.admission.webhook.ConversionWebhook;
import dev.troupe.admission.webhook.WebhookClient;
import dev.troupe.admission.webhook.Webhooks;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Warnings;
import dev.troupe.authorization.Authorizer;
import dev.troupe.conversion.Conversions;
import dev.troupe.pki.Egress;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * An {@link ObjectClient} that applies admission before it calls the entities. Requests of clients use it, and Troupe's
 * own controllers should too when they create objects: a ReplicaSet's pod needs a service account and a priority like
 * any other.
 */
public final class AdmissionChain implements ObjectClient {
    /**
     * A create carries the object also as its client sent it, and both copies must fit into a message between nodes. The
     * creator of a larger object owns what admission adds.
     */
    private static final int LARGEST_SENT_TWICE = 500_000;

    /** The kinds to whose new objects the plugins add fields. */
    private static final Set<String> FILLED =
            Set.of(Resources.PODS, Resources.INGRESSES, Resources.PERSISTENT_VOLUME_CLAIMS);

    private final ObjectClient entities;
    private final ChangeFeed feed;
    private final AppliedObjects applies;
    private final List<AdmissionPlugin> steps;
    private final MutatingAdmission mutation;
    private final ConnectAdmission connections;

    private AdmissionChain(
            ObjectClient entities,
            ChangeFeed feed,
            AppliedObjects applies,
            List<AdmissionPlugin> steps,
            MutatingAdmission mutation,
            ConnectAdmission connections) {
        this.entities = entities;
        this.feed = feed;
        this.applies = applies;
        this.steps = List.copyOf(steps);
        this.mutation = mutation;
        this.connections = connections;
    }

    /**
     * The webhooks and policies of the cluster. One table is enough for a node.
     *
     * @param entities reads the namespaces that the feed does not know yet
     * @param authorizer answers the expressions of policies
     */
    public static HookTable hooks(ObjectClient entities, ChangeFeed feed, Kinds kinds, Authorizer authorizer) {
        WebhookClient webhooks = new WebhookClient(feed, Egress.ofProcess());
        Conversions conversions = new Conversions(new ConversionWebhook(webhooks));
        ExpressionInputs inputs = new ExpressionInputs(new NamespaceLookup(entities, feed), authorizer);
        return hooks(feed, kinds, conversions, inputs, new Webhooks(webhooks, inputs));
    }

    /** The sources of hooks in their order, for the cluster and for its copies. */
    static HookTable hooks(
            ChangeFeed feed, Kinds kinds, Conversions conversions, ExpressionInputs inputs, HookSource webhooks) {
        return new HookTable(
                feed,
                kinds,
                conversions,
                List.of(
                        Policies.mutating(inputs, feed, kinds, conversions),
                        Policies.validating(inputs, feed, kinds, conversions),
                        webhooks));
    }

    /**
     * Adds the standard plugins before the entities, and webhooks and policies.
     *
     * @param stored the client for entities
     * @param audit receives annotations for the audit log
     */
    public static AdmissionChain before(
            ObjectClient stored,
            ChangeFeed feed,
            Kinds kinds,
            AdmissionSettings settings,
            HookTable hooks,
            TimeLimit limit,
            AuditAnnotations audit) {
        ObjectClient renewing = new StorageVersionConversions(stored, feed, kinds, hooks.conversions());
        VersionedWrites entities = new VersionedWrites(renewing, kinds, hooks.conversions(), limit.clock());
        WrittenObject written = new WrittenObject(feed, kinds);
        UnreadableRules unreadable = new UnreadableRules(feed);
        List<AdmissionPlugin> steps = new ArrayList<>();
        if (settings.alwaysPullImages()) {
            steps.add(new AlwaysPullImages(feed, written));
        }
        steps.addAll(List.of(
                new NamespaceLifecycle(entities, feed, kinds),
                unreadable,
                new ServiceCidrAdmission(),
                new ClusterNetworkAdmission(feed, written),
                new ServiceAccountAdmission(entities, feed, written),
                new PriorityClasses(feed),
                new PriorityAdmission(feed),
                new DefaultIngressClass(feed),
                new UnservedIngresses(feed, written),
                new DefaultStorageClass(feed),
                new ClaimExpansion(feed, written),
                new LocalClaims(feed),
                new DefaultTolerationSeconds(feed, settings.defaultTolerationSeconds()),
                new RuntimeClassAdmission(feed),
                new LimitRangeAdmission(entities, feed, kinds),
                new PodResizeAdmission(feed, written),
                new StopAfterAdmission(feed, written),
                new PodSecurityNamespaces(feed, written),
                new PodSecurityAdmission(entities, feed, written, audit),
                new DeviceAdminAccess(entities, feed, written),
                new SnapshotHookEvents(),
                new ScriptAdmission(feed, kinds, written),
                new CertificateRequests(written)));
        return new AdmissionChain(
                new ValidatingAdmission(entities, feed, kinds, hooks, audit, limit),
                feed,
                new AppliedObjects(entities, kinds),
                steps,
                new MutatingAdmission(entities, feed, kinds, hooks, audit, limit),
                new ConnectAdmission(hooks, unreadable, audit));
    }

    /** Admission of connections to pods, Services and nodes. */
    public ConnectAdmission connections() {
        return connections;
    }

    @Override
    public CompletionStage<StoredObject> get(ResourceKey key) {
        return entities.get(key);
    }

    @Override
    public CompletionStage<WriteResponse> write(WriteRequest request) {
        boolean filled = FILLED.contains(request.key().resource());
        if (filled && request instanceof WriteRequest.Patch patch && AppliedObjects.isApply(patch)) {
            return applies.write(patch, this::send);
        }
        if (request instanceof WriteRequest.Create create
                && (filled || mutation.concerns(create))
                && characters(create.object()) < LARGEST_SENT_TWICE) {
            return send(new WriteRequest.Create(
                    create.key(),
                    create.object(),
                    create.options(),
                    create.object().deepCopy()));
        }
        return send(request);
    }

    /** The length of all names and values. */
    private static long characters(JsonNode node) {
        long count = node.isTextual() ? node.textValue().length() : 1;
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            count += field.getKey().length();
        }
        for (JsonNode child : node) {
            count += characters(child);
        }
        return count;
    }

    private CompletionStage<WriteResponse> send(WriteRequest request) {
        return PodReferences.hasUnknown(request, feed)
                ? feed.catchUp().thenCompose(_ -> sendNow(request))
                : sendNow(request);
    }

    private CompletionStage<WriteResponse> sendNow(WriteRequest request) {
        try {
            return mutation.concerns(request) ? mutation.write(request, this::filled, this::admit) : admit(request);
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private WriteRequest filled(WriteRequest request) {
        WriteRequest filled = AppliedObjects.asCreate(request);
        for (AdmissionPlugin step : steps) {
            filled = step.fill(filled);
        }
        return AppliedObjects.restore(request, filled);
    }

    private CompletionStage<WriteResponse> admit(WriteRequest request) {
        WriteRequest filled = AppliedObjects.asCreate(request);
        CompletionStage<Void> checked = AdmissionPlugin.PASS;
        for (AdmissionPlugin step : steps) {
            filled = step.fill(filled);
            WriteRequest current = filled;
            CompletionStage<Void> passed = checked;
            checked = passed == AdmissionPlugin.PASS
                    ? step.check(current)
                    : passed.thenCompose(done -> step.check(current));
        }
        WriteRequest admitted = filled;
        // Every write comes here, so this uses no streams.
        List<String> warnings = List.of();
        List<CompletionStage<List<String>>> slow = List.of();
        for (AdmissionPlugin step : steps) {
            warnings = Warnings.join(warnings, step.warnings(admitted));
            CompletionStage<List<String>> found = step.slowWarnings(admitted);
            if (found != AdmissionPlugin.NO_WARNINGS) {
                slow = slow.isEmpty() ? new ArrayList<>() : slow;
                slow.add(found);
            }
        }
        WriteRequest sent = AppliedObjects.restore(request, admitted);
        CompletionStage<WriteResponse> written = checked == AdmissionPlugin.PASS
                ? entities.write(sent)
                : checked.thenCompose(done -> entities.write(sent));
        List<String> fast = warnings;
        CompletionStage<WriteResponse> warned = fast.isEmpty()
                ? written
                : written.thenApply(response -> warned(response, fast))
                        .exceptionallyCompose(failure -> warned(failure, fast));
        for (CompletionStage<List<String>> found : slow) {
            warned = warned.thenCombine(found, AdmissionChain::warned);
        }
        return warned;
    }

    private static WriteResponse warned(WriteResponse response, List<String> warnings) {
        return new WriteResponse(response.object(), response.outcome(), Warnings.join(response.warnings(), warnings));
    }

    private static CompletionStage<WriteResponse> warned(Throwable failure, List<String> warnings) {
        return CompletableFuture.failedFuture(
                Failures.cause(failure) instanceof ApiException refusal ? refusal.withWarnings(warnings) : failure);
    }

    /** Whether a write may create an object. */
    static boolean mayCreate(WriteRequest request, ChangeFeed feed) {
        return switch (request) {
            case WriteRequest.Create create -> true;
            case WriteRequest.Update update -> false;
            case WriteRequest.Patch patch ->
                patch.type() == WriteRequest.PatchType.APPLY
                        && patch.subresource().isEmpty()
                        && feed.find(patch.key()).isEmpty();
            case WriteRequest.Delete delete -> false;
        };
    }

    static boolean isNamespaced(Kinds kinds, ResourceKey key) {
        KindDefinition kind = kinds.find(key.resource());
        return kind != null && kind.namespaced();
    }
}
