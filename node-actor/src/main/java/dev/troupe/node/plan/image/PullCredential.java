package dev.troupe.node.plan.image;

import dev.troupe.node.port.RegistryAuth;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/**
 * Credentials for a registry, and the Secret that they come from.
 *
 * @param secret {@code namespace/name/uid}
 */
public record PullCredential(RegistryAuth auth, String secret) {

    /**
     * Returns the credential for the cluster's registry, which knows the node by its certificate and only asks for whom
     * it pulls. As with a pull secret, a pod of another service account cannot use the image without asking again.
     */
    public static PullCredential ofAccount(Pod pod) {
        String namespace = pod.getMetadata().getNamespace();
        String account = Objects.requireNonNullElse(pod.getSpec().getServiceAccountName(), "");
        return new PullCredential(RegistryAuth.of(namespace, account), namespace + '/' + account);
    }

    /** Identifies the credentials without revealing them. */
    public String hash() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (String part : List.of(
                    auth.username(), auth.password(), auth.auth(), auth.identityToken(), auth.registryToken())) {
                digest.update(part.getBytes(StandardCharsets.UTF_8));
                digest.update((byte) 0);
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e); // Every JVM has it.
        }
    }
}
