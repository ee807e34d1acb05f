package dev.troupe.protocol.network;

/** What a Node object says about the encryption of packets between nodes. */
public final class EncryptionKeys {
    /** The annotation of a node that can encrypt: {@link #SUPPORTED}, or what its host lacks. */
    public static final String SUPPORT = "troupe.dev/wireguard";

    /** The value of {@link #SUPPORT} on a host that lacks nothing. */
    public static final String SUPPORTED = "true";

    /** The annotation with the node's public key. */
    public static final String PUBLIC_KEY = "troupe.dev/wireguard-key";

    /** The annotation with a public key that the node must replace, if it still has it. */
    public static final String RETIRED_KEY = "troupe.dev/wireguard-retired-key";

    /** The annotation with the name of the node's {@code NodeSite}. */
    public static final String SITE = "troupe.dev/site";

    /** The annotation with the external endpoint of the node's {@code NodeSite}. */
    public static final String EXTERNAL_ENDPOINT = "troupe.dev/external-endpoint";

    /** The condition that says whether the node's tunnel works. */
    public static final String CONDITION = "NetworkEncrypted";

    /** The reason of {@link #CONDITION} when the node has a session with each peer. */
    public static final String ENCRYPTED = "Encrypted";

    private EncryptionKeys() {}

    /** What a host lacks if another program has the port of the tunnels. */
    public static String portTaken(int udpPort, String holder) {
        return "UDP port " + udpPort + " is in use by " + holder
                + "; free it, or set troupe.wireguard.port on all nodes";
    }
}
