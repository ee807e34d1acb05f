package dev.troupe.cli.hardening;

import static dev.troupe.cli.hardening.FileRules.ROOT;
import static dev.troupe.cli.hardening.FileRules.atMost;
import static dev.troupe.cli.hardening.FileRules.ownedBy;

import com.typesafe.config.Config;
import dev.troupe.pki.client.RestResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Section 4: the node agent. */
final class AgentRows {
    private static final String PRIVATE = "rw-------";
    private static final int READ_ONLY_PORT = 10255;
    private static final String NO_PROXY_FILE = "Services are nftables rules that the node writes itself";

    static final List<BenchmarkRow> ROWS = List.of(
            new BenchmarkRow("4.1.1", "the service's file is private", atMost(PRIVATE, AgentRows::unit)),
            new BenchmarkRow("4.1.2", "the service's file belongs to root", ownedBy(ROOT, AgentRows::unit)),
            BenchmarkRow.without("4.1.3", "kube-proxy's kubeconfig is private", NO_PROXY_FILE),
            BenchmarkRow.without("4.1.4", "kube-proxy's kubeconfig belongs to root", NO_PROXY_FILE),
            new BenchmarkRow("4.1.5", "the node's key is private", atMost(PRIVATE, AgentRows::key)),
            new BenchmarkRow("4.1.6", "the node's key belongs to root", ownedBy(ROOT, AgentRows::key)),
            new BenchmarkRow(
                    "4.1.7",
                    "the CA's certificate may be read, not written",
                    atMost("rw-r--r--", AgentRows::authority)),
            new BenchmarkRow("4.1.8", "the CA's certificate belongs to root", ownedBy(ROOT, AgentRows::authority)),
            new BenchmarkRow(
                    "4.1.9", "the node's configuration is private", atMost(PRIVATE, node -> List.of(node.file()))),
            new BenchmarkRow(
                    "4.1.10", "the node's configuration belongs to root", ownedBy(ROOT, node -> List.of(node.file()))),
            new BenchmarkRow("4.2.1", "requests without credentials are refused", AgentRows::refusesStrangers),
            new BenchmarkRow("4.2.2", "requests need authorization", AgentRows::refusesStrangers),
            new BenchmarkRow("4.2.3", "clients are authenticated by the cluster's CA", AgentRows::refusesStrangers),
            new BenchmarkRow("4.2.4", "there is no read-only port", AgentRows::readOnlyPort),
            BenchmarkRow.by("4.2.5", "idle streams are closed", Finding.passed("containerd closes them after 4 hours")),
            BenchmarkRow.without("4.2.6", "the node manages iptables' chains", "Troupe has its own tables in nftables"),
            BenchmarkRow.without(
                    "4.2.7",
                    "the node's name is its host's",
                    "a node's name is in its certificate, whatever its host's name is"),
            BenchmarkRow.by("4.2.8", "no event is lost to a rate limit", Finding.passed("there is no such limit")),
            BenchmarkRow.by("4.2.9", "the node has a certificate", Finding.passed("of the cluster's CA, in node.crt")),
            BenchmarkRow.by("4.2.10", "the node's client certificate is renewed", Finding.passed("while it runs")),
            BenchmarkRow.by("4.2.11", "the node's serving certificate is renewed", Finding.passed("while it runs")),
            new BenchmarkRow(
                    "4.2.12",
                    "TLS allows strong ciphers only",
                    node -> node.stranger().ciphers(node.agent())),
            new BenchmarkRow("4.2.13", "the processes of a pod are limited", AgentRows::processes),
            new BenchmarkRow("4.2.14", "containers get a seccomp profile", AgentRows::seccomp),
            BenchmarkRow.without("4.3.1", "kube-proxy's metrics listen on 127.0.0.1", "there is no kube-proxy"));

    private AgentRows() {}

    private static List<Path> unit(NodeUnderCheck node) {
        return node.file().equals(Path.of("/etc/troupe/node.conf"))
                ? List.of(
                        Path.of("/etc/systemd/system/troupe.service"),
                        Path.of("/usr/lib/systemd/system/troupe.service"))
                : List.of();
    }

    private static List<Path> key(NodeUnderCheck node) {
        return List.of(node.certificates().resolve("node.key"));
    }

    private static List<Path> authority(NodeUnderCheck node) {
        return List.of(node.pki().resolve("ca.crt"), node.certificates().resolve("ca.crt"));
    }

    private static Finding refusesStrangers(NodeUnderCheck node) throws IOException {
        RestResponse answer = node.stranger().get(node.agent(), "/containerLogs/default/a/b");
        return Finding.of(answer.denied(), "without credentials " + node.agent() + " answers " + answer.status());
    }

    private static Finding readOnlyPort(NodeUnderCheck node) {
        boolean found = node.stranger().finds(node.agent().getHost(), READ_ONLY_PORT);
        return Finding.of(!found, (found ? "something" : "nothing") + " listens on port " + READ_ONLY_PORT);
    }

    private static Finding processes(NodeUnderCheck node) {
        return setting(node.settings(), "troupe.node.pod-pids-limit", "-1");
    }

    static Finding seccomp(NodeUnderCheck node) {
        return setting(node.settings(), "troupe.node.seccomp-default", "false");
    }

    static Finding setting(Config settings, String path, String off) {
        String value = settings.hasPath(path) ? settings.getString(path) : off;
        return Finding.of(!value.equals(off), path + " = " + value);
    }
}
