package dev.troupe.serviceaccount;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Issues tokens for writes of {@code serviceaccounts/token}, which store nothing, and forwards all other requests. */
public final class TokenRequests implements ObjectClient {
    private static final long DEFAULT_SECONDS = 3600;
    private static final long SHORTEST_SECONDS = 600;
    private static final long LONGEST_SECONDS = 1L << 32;

    private final ObjectClient objects;
    private final TokenIssuer issuer;

    /** A signature takes milliseconds, and each new pod needs one. On the entities' threads they would delay all requests. */
    private final Executor signers = signers();

    public TokenRequests(ObjectClient objects, TokenIssuer issuer) {
        this.objects = objects;
        this.issuer = issuer;
    }

    /** Threads for half of the cores, while there is work. Flow control limits the number of waiting requests. */
    private static Executor signers() {
        int maxThreads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                maxThreads,
                maxThreads,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("troupe-tokens").factory());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    @Override
    public CompletionStage<StoredObject> get(ResourceKey key) {
        return objects.get(key);
    }

    @Override
    public CompletionStage<WriteResponse> write(WriteRequest request) {
        boolean forToken = request instanceof WriteRequest.Update update
                && update.subresource().equals("token")
                && update.key().resource().equals(Resources.SERVICE_ACCOUNTS);
        return forToken
                ? objects.get(request.key())
                        .thenApplyAsync(account -> answer(account, ((WriteRequest.Update) request).object()), signers)
                : objects.write(request);
    }

    private WriteResponse answer(StoredObject account, ObjectNode request) {
        checkAccount(account, request.path("metadata"));
        ObjectNode spec = Json.child(request, "spec");
        long seconds = spec.path("expirationSeconds").asLong(DEFAULT_SECONDS);
        check(account.key(), seconds);
        List<String> audiences = Json.texts(spec.path("audiences"));
        if (audiences.isEmpty()) {
            audiences = issuer.defaultAudiences();
        }
        TokenIssuer.Issued issued =
                issuer.issue(account, audiences, Duration.ofSeconds(seconds), bound(spec.path("boundObjectRef")));
        ObjectNode answer =
                Json.object().put("apiVersion", "authentication.k8s.io/v1").put("kind", "TokenRequest");
        answer.putObject("metadata")
                .put("name", account.key().name())
                .put("namespace", account.key().namespace())
                .put("uid", account.header().uid());
        audiences.forEach(spec.putArray("audiences")::add);
        spec.put("expirationSeconds", seconds);
        answer.set("spec", spec);
        answer.putObject("status")
                .put("token", issued.token())
                .put("expirationTimestamp", Timestamps.format(issued.expiry()));
        return new WriteResponse(StoredObject.of(account.key(), answer), WriteResponse.Outcome.CREATED, List.of());
    }

    /** A request may say for which account it is, for example after the account was created again. */
    private static void checkAccount(StoredObject account, JsonNode metadata) {
        List<FieldError> errors = new ArrayList<>();
        String name = Json.text(metadata, "name");
        if (!name.isEmpty() && !name.equals(account.key().name())) {
            errors.add(FieldError.invalid(
                    "metadata.name", '"' + name + '"', "must match the service account name if specified"));
        }
        String namespace = Json.text(metadata, "namespace");
        if (!namespace.isEmpty() && !namespace.equals(account.key().namespace())) {
            errors.add(FieldError.invalid(
                    "metadata.namespace",
                    '"' + namespace + '"',
                    "must match the service account namespace if specified"));
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid(
                    "authentication.k8s.io", "TokenRequest", account.key().name(), errors);
        }
        String uid = Json.text(metadata, "uid");
        if (!uid.isEmpty() && !uid.equals(account.header().uid())) {
            throw ApiException.conflict(
                    account.key(),
                    "the UID in the token request (" + uid + ") does not match the UID of the service account ("
                            + account.header().uid() + ")");
        }
    }

    private static void check(ResourceKey account, long seconds) {
        List<FieldError> errors = new ArrayList<>();
        String field = "spec.expirationSeconds";
        if (seconds < SHORTEST_SECONDS) {
            errors.add(FieldError.invalid(
                    field, Long.toString(seconds), "may not specify a duration less than 10 minutes"));
        } else if (seconds > LONGEST_SECONDS) {
            errors.add(FieldError.invalid(
                    field, Long.toString(seconds), "may not specify a duration larger than 2^32 seconds"));
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid("authentication.k8s.io", "TokenRequest", account.name(), errors);
        }
    }

    private static @Nullable BoundObject bound(JsonNode reference) {
        if (!reference.isObject()) {
            return null;
        }
        String kind = Json.text(reference, "kind");
        if (!List.of("Pod", "Secret", "Node").contains(kind)) {
            throw ApiException.badRequest(
                    "cannot bind token to object of type " + Json.text(reference, "apiVersion") + ", Kind=" + kind);
        }
        String name = Json.text(reference, "name");
        if (name.isEmpty()) {
            throw ApiException.badRequest("spec.boundObjectRef.name is missing");
        }
        return new BoundObject(kind, name, Json.text(reference, "uid"));
    }
}
