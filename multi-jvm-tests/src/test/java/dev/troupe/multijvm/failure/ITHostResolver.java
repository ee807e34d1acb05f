package dev.troupe.multijvm.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.multijvm.OwnCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A local cluster resolves names as its host does. Each of the host's servers gives another address for the same names. */
@OwnCluster
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ITHostResolver {
    private static final String STUB = "192.0.2.101";
    private static final String DNSMASQ = "192.0.2.102";
    private static final String DOCKER = "192.0.2.103";

    /** The upstream server that systemd-resolved lists does not know the VPN's names. */
    private static final String RESOLVED = """
            serve 192.0.2.53 53 ''; serve 127.0.0.53 53 %s
            mkdir -p /run/systemd/resolve; echo nameserver 192.0.2.53 >/run/systemd/resolve/resolv.conf
            echo nameserver 127.0.0.53 >/etc/resolv.conf
            """.formatted(STUB);

    private static final String PODS = """
            troupe image make image.tar busybox:1.37; troupe image load image.tar --dir cluster
            kubectl run cluster-first --image=busybox:1.37 -- sleep inf
            kubectl run default --image=busybox:1.37 --overrides='{"spec":{"dnsPolicy":"Default"}}' -- sleep inf
            """;

    private static final String WEBHOOK = """
            kubectl apply -f - <<END
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: hook}
            webhooks:
            - name: hook.vpn.test
              clientConfig: {url: "https://hook.vpn.test"}
              rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [limitranges]}]
              sideEffects: None
              admissionReviewVersions: [v1]
            END
            echo '{"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"any"}}' | kubectl create --dry-run=server -f - || true
            """;

    private int names;

    @Test
    void theNodeAndItsPodsAskTheHostsResolver() throws Exception {
        try (MockHost host = new MockHost()) {
            host.run(RESOLVED);
            String before = host.network();
            host.run("troupe up --dir cluster\n" + PODS);
            allResolve(host, STUB);
            eventually(host, WEBHOOK + "cat queries-127.0.0.53", "hook.vpn.test is " + STUB);
            assertThat(
                            host.run(
                                    "node ss -Hlntu sport = :53 | grep -oE '[^ ]+:53 ' | sed -E 's/\\[::ffff:|[] ]//g' | sort -u"))
                    .as("no address that other machines can reach")
                    .isEqualTo("10.96.0.10:53\n127.0.0.53:53\n127.0.0.54:53\n");

            // Since version 250, systemd-resolved has a second address, which the cluster's DNS prefers.
            host.run("serve 127.0.0.54 53 192.0.2.104");
            eventually(host, "kubectl exec default -- nslookup -type=a " + newName(), "192.0.2.104");

            host.run("serve ::1 53 " + DNSMASQ + "; echo nameserver ::1 >/etc/resolv.conf");
            allResolve(host, DNSMASQ);

            host.run("""
                    serve 127.0.0.11 5300 %s
                    nft 'table ip docker { chain output { type nat hook output priority -100;
                      ip daddr 127.0.0.11 meta l4proto { tcp, udp } th dport 53 dnat to 127.0.0.11:5300; }; }'
                    echo nameserver 127.0.0.11 >/etc/resolv.conf
                    """.formatted(DOCKER));
            allResolve(host, DOCKER);

            host.run("troupe node stop node-1 --dir cluster");
            eventually(host, "node busybox nslookup -type=a " + newName() + " 10.96.0.10", DOCKER);
            host.run("troupe node start node-1 --dir cluster");
            allResolve(host, DOCKER);
            host.run("troupe node kill node-1 --dir cluster; troupe node start node-1 --dir cluster");
            allResolve(host, DOCKER);

            host.run("troupe down --dir cluster; nft delete table ip docker");
            assertThat(host.network()).isEqualTo(before);
        }
    }

    @Test
    void anIsolatedClusterAsksNobody() throws Exception {
        try (MockHost host = new MockHost()) {
            host.run(RESOLVED + "troupe up --isolated --dir cluster");
            eventually(host, pull("secret.vpn.test"), "lookup secret.vpn.test");
            eventually(host, "node busybox nslookup -type=a secret.vpn.test 10.96.0.10", "SERVFAIL");
            host.run("getent hosts control.vpn.test");
            assertThat(host.run("cat queries-*")).contains("control.vpn.test").doesNotContain("secret");
        }
    }

    private void allResolve(MockHost host, String address) {
        for (String transport : List.of("", "use-vc")) {
            eventually(host, "RES_OPTIONS=" + transport + " node getent ahostsv4 " + newName(), address);
        }
        for (String pod : List.of("cluster-first", "default")) {
            eventually(host, "kubectl exec " + pod + " -- nslookup -type=a " + newName(), address);
        }
        eventually(host, pull(newName()), "dial tcp " + address + ":443");
    }

    /** Nothing listens at the registry's address, so the pull's error shows that address. */
    private static String pull(String registry) {
        return "kubectl run %1$s --image=%2$s/web:1 || true; kubectl events --for pod/%1$s"
                .formatted(registry.replace('.', '-'), registry);
    }

    /** No cache has it yet. */
    private String newName() {
        return "name-" + ++names + ".vpn.test";
    }

    private static void eventually(MockHost host, String script, String expected) {
        await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(
                                host.attempt("{\n" + script + "\n} 2>&1").output())
                        .as(script)
                        .contains(expected));
    }
}
