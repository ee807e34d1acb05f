package dev.troupe.node.port;

/**
 * @param name for instance {@code containerd}
 * @param version the runtime's own
 * @param apiVersion of CRI, for instance {@code v1}
 */
public record RuntimeVersion(String name, String version, String apiVersion) {

    /** The format of Node's {@code status.nodeInfo.containerRuntimeVersion}: {@code containerd://1.6.20}. */
    public String forNodeInfo() {
        return name + "://" + version;
    }

    /** Whether it gives containers their CDI devices. containerd before 1.7 ignores them. */
    public boolean hasCdi() {
        return !(name.equals("containerd") && version.matches("v?1\\.[0-6]\\..*"));
    }
}
