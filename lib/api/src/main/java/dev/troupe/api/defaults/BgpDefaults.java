package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** The defaults of BGPPeers. With them a router loses a dead node within 3 s, or within 0.9 s if it has BFD. */
final class BgpDefaults {
    private static final int PORT = 179;
    private static final int HOLD_SECONDS = 3;
    private static final int BFD_MILLISECONDS = 300;
    private static final int BFD_MULTIPLIER = 3;

    private BgpDefaults() {}

    static void peer(ObjectNode peer) {
        ObjectNode spec = TreeDefaults.child(peer, "spec");
        TreeDefaults.nonZero(spec, "port", PORT);
        TreeDefaults.nonZero(spec, "localPort", PORT);
        TreeDefaults.nonZero(spec, "holdTimeSeconds", HOLD_SECONDS);
        ObjectNode bfd = TreeDefaults.child(spec, "bfd");
        if (TreeDefaults.isAbsent(bfd, "enabled")) {
            bfd.put("enabled", true);
        }
        TreeDefaults.nonZero(bfd, "intervalMilliseconds", BFD_MILLISECONDS);
        TreeDefaults.nonZero(bfd, "multiplier", BFD_MULTIPLIER);
    }
}
