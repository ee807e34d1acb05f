package dev.troupe.protocol.object;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import java.util.Set;

/** The ConfigMaps and Secrets in which Troupe keeps its own state. */
public final class TroupeState {
    /** The prefix of the names of the Secrets with tokens for joining. */
    public static final String JOIN_TOKEN_PREFIX = "bootstrap-token-";

    private static final String NAMESPACE = "kube-system";

    /** Has one field for each revocation. The value is a time, a space and a user. */
    public static final ResourceKey REVOKED_CERTIFICATES =
            new ResourceKey(Resources.CONFIG_MAPS, NAMESPACE, "troupe-revoked-certificates");

    /** The keys that sign the tokens of service accounts. Its deletion revokes all of these tokens. */
    public static final ResourceKey SIGNING_KEYS =
            new ResourceKey(Resources.SECRETS, NAMESPACE, "troupe-service-account-keys");

    /** The CA that signs the certificates of pods. Its deletion replaces that CA. */
    public static final ResourceKey POD_CA = new ResourceKey(Resources.SECRETS, NAMESPACE, "troupe-pod-ca");

    private static final Set<String> WITHOUT_PREFIX =
            Set.of("extension-apiserver-authentication", "front-proxy-client");

    private TroupeState() {}

    /** Whether it is one of them. Tokens for joining are not: people create those. */
    public static boolean contains(ResourceKey key) {
        return key.namespace().equals(NAMESPACE)
                && (key.resource().equals(Resources.CONFIG_MAPS)
                        || key.resource().equals(Resources.SECRETS))
                && (key.name().startsWith("troupe-") || WITHOUT_PREFIX.contains(key.name()));
    }

    /** Whether it has a token for joining, which its deletion revokes. */
    public static boolean isJoinToken(ResourceKey key) {
        return key.resource().equals(Resources.SECRETS)
                && key.namespace().equals(NAMESPACE)
                && key.name().startsWith(JOIN_TOKEN_PREFIX);
    }
}
