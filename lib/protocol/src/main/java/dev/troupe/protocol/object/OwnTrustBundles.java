package dev.troupe.protocol.object;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;

/** The ClusterTrustBundles that Troupe publishes by itself, and their signers. */
public final class OwnTrustBundles {
    public static final String POD_SIGNER = "troupe.dev/pod";
    public static final String API_SERVER_SIGNER = "kubernetes.io/kube-apiserver-serving";

    /** Verifies the certificates of {@link #POD_SIGNER}. */
    public static final ResourceKey PODS = keyOf(POD_SIGNER);

    /** Verifies the API server. */
    public static final ResourceKey API_SERVER = keyOf(API_SERVER_SIGNER);

    private OwnTrustBundles() {}

    private static ResourceKey keyOf(String signer) {
        return ResourceKey.clusterScoped(Resources.CLUSTER_TRUST_BUNDLES, signer.replace('/', ':') + ":ca");
    }

    /** Returns whether it is one of them. Users may add other bundles for the same signers. */
    public static boolean contains(ResourceKey key) {
        return key.equals(PODS) || key.equals(API_SERVER);
    }
}
