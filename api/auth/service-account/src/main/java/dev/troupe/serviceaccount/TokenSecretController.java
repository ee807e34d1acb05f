package dev.troupe.serviceaccount;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.join.CaRotationKeys;
import dev.troupe.protocol.object.StoredObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Fills Secrets of the type {@code kubernetes.io/service-account-token} with a token, the CA and the namespace, and
 * deletes them with their account. Replaces tokens whose key is gone.
 */
public final class TokenSecretController implements Reconciler<ResourceKey> {
    private final ObjectWriter writer;
    private final TokenIssuer issuer;
    private final Supplier<String> certificate;
    private final Map<ResourceKey, StoredObject> accounts = new HashMap<>();
    private final Map<ResourceKey, StoredObject> secrets = new HashMap<>();
    private final Map<ResourceKey, Set<ResourceKey>> byAccount = new HashMap<>();

    TokenSecretController(Controller.Context context, TokenIssuer issuer, Supplier<String> certificate) {
        this.writer = new ObjectWriter(context, "tokens-controller");
        this.issuer = issuer;
        this.certificate = certificate;
    }

    /** @param certificate the trusted CAs in PEM; they change only with the ConfigMap of a rotation */
    public static Behavior<ReconcileLoop.Message> create(
            Controller.Context context, TokenIssuer issuer, Supplier<String> certificate) {
        return ReconcileLoop.create(context, new TokenSecretController(context, issuer, certificate));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.SERVICE_ACCOUNTS),
                KeyRotation.filter(SigningKeys.SECRET),
                CaRotationKeys.filter(),
                FeedFilter.of(Resources.SECRETS)
                        .matching(secret -> Json.text(secret.tree(), "type").equals(SecretTokens.TYPE)));
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        StoredObject object = change.object();
        ResourceKey key = object.key();
        boolean deleted = change.type() == Change.Type.DELETED;
        if (key.equals(SigningKeys.SECRET) || key.equals(CaRotationKeys.CONFIG_MAP)) {
            secrets.keySet().forEach(queue);
            return;
        }
        if (key.resource().equals(Resources.SERVICE_ACCOUNTS)) {
            if (deleted) {
                accounts.remove(key);
            } else {
                accounts.put(key, object);
            }
            byAccount.getOrDefault(key, Set.of()).forEach(queue);
        } else if (deleted) {
            secrets.remove(key);
            byAccount.computeIfPresent(account(object), (_, keys) -> keys.remove(key) && keys.isEmpty() ? null : keys);
        } else {
            secrets.put(key, object);
            byAccount
                    .computeIfAbsent(account(object), account -> new HashSet<>())
                    .add(key);
            queue.accept(key);
        }
    }

    private static ResourceKey account(StoredObject secret) {
        return new ResourceKey(
                Resources.SERVICE_ACCOUNTS, secret.key().namespace(), annotation(secret.tree(), SecretTokens.ACCOUNT));
    }

    private static String annotation(ObjectNode secret, String name) {
        return ObjectMetaView.of(secret).annotation(name);
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject stored = secrets.get(key);
        if (stored == null) {
            return ReconcileResult.nothing();
        }
        ObjectNode secret = stored.tree();
        StoredObject account = accounts.get(account(stored));
        String uid = annotation(secret, SecretTokens.ACCOUNT_UID);
        if (account == null || (!uid.isEmpty() && !uid.equals(account.header().uid()))) {
            return ReconcileResult.of(writer.deleteUnchanged(stored));
        }
        ObjectNode data = Json.object();
        put(data, secret, "ca.crt", certificate.get());
        put(data, secret, "namespace", key.namespace());
        if (!issuer.hasSigned(token(secret))) {
            data.put("token", encoded(issuer.issueForSecret(account, key)));
        }
        if (data.isEmpty() && !uid.isEmpty()) {
            return ReconcileResult.nothing();
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .put("resourceVersion", Long.toString(stored.revision()))
                .putObject("annotations")
                .put(SecretTokens.ACCOUNT_UID, account.header().uid());
        patch.set("data", data);
        return ReconcileResult.of(writer.merge(key, patch));
    }

    private static String token(ObjectNode secret) {
        return new String(Base64.getDecoder().decode(Json.text(secret.path("data"), "token")), StandardCharsets.UTF_8);
    }

    private static void put(ObjectNode data, ObjectNode secret, String field, String value) {
        String wanted = encoded(value);
        if (!Json.text(secret.path("data"), field).equals(wanted)) {
            data.put(field, wanted);
        }
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
