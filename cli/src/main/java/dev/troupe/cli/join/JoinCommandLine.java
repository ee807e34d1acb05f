package dev.troupe.cli.join;

import dev.troupe.authentication.BootstrapToken;
import dev.troupe.pki.PublicKeyHash;

/** The command that makes another machine a node, for copying to a terminal there. */
public final class JoinCommandLine {
    private JoinCommandLine() {}

    /** @param control whether for a control node */
    public static String text(ServerAddress server, BootstrapToken token, PublicKeyHash authority, boolean control) {
        return "troupe join " + server + " --token " + token.text() + " --discovery-token-ca-cert-hash "
                + authority.text() + (control ? " --control-plane" : "");
    }
}
