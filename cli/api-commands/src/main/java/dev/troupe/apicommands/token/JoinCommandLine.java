package dev.troupe.apicommands.token;

import dev.troupe.apicommands.access.ServerAddress;
import dev.troupe.pki.BootstrapToken;
import dev.troupe.pki.PublicKeyHash;

/** The command that makes another machine a node, for copying to a terminal there. */
public final class JoinCommandLine {
    private JoinCommandLine() {}

    /** @param control whether for a control node */
    public static String text(ServerAddress server, BootstrapToken token, PublicKeyHash authority, boolean control) {
        // A shell takes brackets for a pattern of file names.
        String where = server.toString().startsWith("[") ? "'" + server + "'" : server.toString();
        return "troupe join " + where + " --token " + token.text() + " --discovery-token-ca-cert-hash "
                + authority.text() + (control ? " --control-plane" : "");
    }
}
