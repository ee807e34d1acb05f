package dev.troupe.multijvm.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.SharedCluster;
import dev.troupe.multijvm.Workspace;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Monitoring uses these names for the parts of a node: none may disappear. */
@SharedCluster
class ITHealthNames {
    private static final List<String> NAMES = List.of(
            "ping",
            "database",
            "container-runtime",
            "node-agent",
            "node-lease",
            "change-feed",
            "entities",
            "scheduler",
            "taint-eviction",
            "garbage-collector",
            "resource-quota",
            "event-expiry",
            "controller-activator",
            "endpoints-controller",
            "ingress-status-controller",
            "service-ip-repair-controller",
            "load-balancer-controller",
            "service-cidrs",
            "dns-rules",
            "rollout-guard",
            "resource-claims",
            "device-taint-eviction",
            "ingress-certificates",
            "gateway-controller",
            "bgp-peer-controller");

    @Test
    void everyPartIsCheckedUnderItsName(Workspace workspace) {
        // A check fails if its part does not answer within seconds, which other tests can cause.
        await().untilAsserted(() -> assertNames(workspace.api()));
    }

    private static void assertNames(Api api) {
        assertThat(api.get("/readyz?verbose").body())
                .contains(NAMES.stream().map(name -> "[+]" + name + " ok").toList());
        for (String name : NAMES) {
            assertThat(api.get("/readyz/" + name).code()).as(name).isEqualTo(200);
        }
    }

    @Test
    void theNamesOfKubernetesAreServedToo(Workspace workspace) {
        Api api = workspace.api();
        for (String path : List.of(
                "/healthz/log",
                "/healthz/etcd",
                "/livez/poststarthook/rbac/bootstrap-roles",
                "/readyz/informer-sync",
                "/readyz/shutdown")) {
            String[] parts = path.split("/", 3);
            assertThat(api.get(path).body()).as(path).isEqualTo("ok");
            assertThat(api.get("/" + parts[1] + "?verbose").body()).contains("[+]" + parts[2] + " ok\n");
        }
        assertThat(api.get("/livez?verbose&exclude=etcd").body())
                .contains("[+]etcd excluded: ok", "[+]database excluded: ok")
                .doesNotContain("warn:", "[+]informer-sync");
    }
}
