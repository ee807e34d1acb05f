package dev.troupe.certificates.rotation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.pki.CaFiles;
import dev.troupe.pki.CaRotation;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Pki;
import dev.troupe.protocol.join.CaRotationKeys;
import dev.troupe.protocol.object.ControlNodeCipher;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A control node's part of a rotation of the CA. The first node that creates the Secret decides the new CA. The key in it is encrypted
 * for control nodes, and the Secret is deleted with the ConfigMap.
 */
public record ControlCaRotation(
        OwnCertificates certificates, ControlNodeCipher cipher, ObjectClient objects, InstantSource clock)
        implements CaRotationAgent.Part {
    private static final Logger LOG = LoggerFactory.getLogger(ControlCaRotation.class);
    private static final int CONFLICT = 409;
    private static final int NAME_DIGITS = 8;

    /** The files of this node. */
    public interface OwnCertificates {
        CertificateAuthority authority(Instant now);

        /** @param key the key of the new CA, as PEM */
        void follow(CaRotation rotation, String key) throws IOException;
    }

    private static ResourceKey secret(String id) {
        ResourceKey map = CaRotationKeys.CONFIG_MAP;
        return new ResourceKey(Resources.SECRETS, map.namespace(), map.name() + '-' + id);
    }

    @Override
    public void propose(StoredObject request) throws IOException {
        String id = request.header().uid();
        writeUnlessRaced(new WriteRequest.Create(secret(id), newSecret(request), options()));
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("resourceVersion", Long.toString(request.revision()));
        patch.set("data", stored(id).without(CaFiles.KEY));
        writeUnlessRaced(
                new WriteRequest.Patch(request.key(), "", WriteRequest.PatchType.MERGE, Json.write(patch), options()));
    }

    private ObjectNode newSecret(StoredObject request) {
        String id = request.header().uid();
        Instant now = clock.instant();
        // Clients build chains by names, so each CA has its own.
        Identity next = CertificateAuthority.create(Pki.CA_NAME + '-' + id.substring(0, NAME_DIGITS), now)
                .self();
        X509Certificate cross = certificates.authority(now).crossSign(next.certificate(), now);
        ObjectNode content = new CaRotation(id, CaRotation.Step.TRUST, next.certificate(), cross)
                .data()
                .put(CaFiles.KEY, next.keyPem());

        ObjectNode secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata")
                .put("name", secret(id).name())
                .put("namespace", secret(id).namespace())
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "ConfigMap")
                .put("name", request.key().name())
                .put("uid", id);
        secret.putObject("data")
                .put(CaFiles.KEY, Base64.getEncoder().encodeToString(cipher.encrypt(id, Json.write(content))));
        return secret;
    }

    /** The first fields of the ConfigMap, and the key. */
    private ObjectNode stored(String id) throws IOException {
        JsonNode data =
                objects.get(secret(id)).toCompletableFuture().join().tree().path("data");
        return (ObjectNode) Json.read(cipher.decrypt(id, Base64.getDecoder().decode(Json.text(data, CaFiles.KEY)))
                .orElseThrow(() -> new IOException(secret(id) + " was not written by a control node of this cluster")));
    }

    private void writeUnlessRaced(WriteRequest request) {
        try {
            objects.write(request).toCompletableFuture().join();
        } catch (CompletionException e) {
            if (!(Failures.cause(e) instanceof ApiException refusal) || refusal.code() != CONFLICT) {
                throw e;
            }
            LOG.debug("another control node has written {}", request.key());
        }
    }

    private WriteOptions options() {
        return WriteOptions.internal(CaRotationAgent.COMPONENT, clock.instant());
    }

    @Override
    public void follow(CaRotation rotation) throws IOException {
        String key = Json.text(stored(rotation.id()), CaFiles.KEY);
        if (rotation.step() == CaRotation.Step.RETIRE) {
            // A node from a backup may have missed that step, and recognizes its kubeconfig only by a CA that it still
            // trusts.
            certificates.follow(rotation.at(CaRotation.Step.SIGN), key);
        }
        certificates.follow(rotation, key);
    }
}
