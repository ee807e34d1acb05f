package dev.troupe.cli.hardening;

import com.typesafe.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Section 2: the database, which replaces Kubernetes' etcd, and the connections between nodes. */
final class DatabaseRows {
    private static final String SETTING = "troupe.persistence.database";
    private static final String EMBEDDED = "embedded";
    private static final String TRANSPORT = "pekko.remote.artery.transport";
    private static final Pattern ROOT_CERTIFICATE = Pattern.compile("[?&]sslrootcert=([^&]+)");
    private static final String PASSWORDS = "PostgreSQL authenticates its clients by passwords";

    static final List<BenchmarkRow> ROWS = List.of(
            new BenchmarkRow("2.1", "the database has a certificate", DatabaseRows::encrypted),
            BenchmarkRow.without("2.2", "the database requires client certificates", PASSWORDS),
            BenchmarkRow.without("2.3", "the database accepts no self-signed certificate", PASSWORDS),
            new BenchmarkRow("2.4", "nodes present certificates to each other", DatabaseRows::transport),
            new BenchmarkRow("2.5", "nodes check each other's certificates", DatabaseRows::transport),
            new BenchmarkRow("2.6", "nodes accept no self-signed certificate", DatabaseRows::transport),
            new BenchmarkRow(
                    "2.7", "the database's certificate is from another CA than the API's", DatabaseRows::authority));

    private DatabaseRows() {}

    /** Whether the connection to the database is encrypted. */
    static Finding encrypted(NodeUnderCheck node) {
        return checkUrl(node, "sslmode=(require|verify-ca|verify-full)");
    }

    /** Whether the node verifies the database's identity. */
    static Finding verified(NodeUnderCheck node) {
        return checkUrl(node, "sslmode=verify-(ca|full)");
    }

    private static Finding authority(NodeUnderCheck node) throws IOException {
        Finding verified = verified(node);
        Matcher named = ROOT_CERTIFICATE.matcher(node.settings().getString(SETTING));
        if (verified.state() != Finding.State.PASSED || !named.find()) {
            return verified;
        }
        boolean same = Files.mismatch(Path.of(named.group(1)), node.pki().resolve("ca.crt")) < 0;
        return Finding.of(!same, "it is signed by " + (same ? "the cluster's CA" : "another CA than the cluster's"));
    }

    private static Finding checkUrl(NodeUnderCheck node, String wanted) {
        Config settings = node.settings();
        String url = settings.getString(SETTING);
        if (url.equals(EMBEDDED) || node.administrator() == null) {
            return Finding.doesNotApply("the node has no database on another machine");
        }
        String mode = url.replaceFirst("^.*[?&](sslmode=[^&]*).*$|^.*$", "$1");
        return Finding.of(mode.matches(wanted), "its URL has " + (mode.isEmpty() ? "no sslmode" : mode));
    }

    private static Finding transport(NodeUnderCheck node) {
        if (node.administrator() == null) {
            return Finding.doesNotApply("a node that only runs pods is not a member of the cluster");
        }
        String transport = node.settings().getString(TRANSPORT);
        return Finding.of(transport.equals("tls-tcp"), "the transport between nodes is " + transport);
    }
}
