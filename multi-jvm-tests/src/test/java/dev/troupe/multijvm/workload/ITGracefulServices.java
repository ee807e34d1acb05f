package dev.troupe.multijvm.workload;

import dev.troupe.multijvm.ClusterExtension;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.HttpLoad;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.Workspace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Services while their pods start and stop, and Endpoints written by users. */
@ExtendWith(ClusterExtension.class)
class ITGracefulServices {
    @Test
    void aRollingReplacementLosesNoConnection(Workspace workspace, ClusterUnderTest cluster) throws Exception {
        Kubectl kubectl = workspace.kubectl();
        String url = HttpLoad.deployPages(kubectl, cluster.nodeAddress());
        try (HttpLoad load = HttpLoad.start(url)) {
            kubectl.run("rollout", "restart", "deployment/pages");
            kubectl.run("rollout", "status", "deployment/pages", "--timeout=150s");
            load.endWithoutFailure("rolling replacement");
        }
    }

    @Test
    void endpointsWrittenByHandLeadSomewhere(Workspace workspace) {
        Kubectl kubectl = workspace.kubectl();
        kubectl.run("run", "server", "--image=nginx:1.14.2");
        kubectl.run("run", "client", "--image=busybox:1.37", "--", "sleep", "infinity");
        workspace.awaitReady("server");
        workspace.awaitReady("client");
        String address = workspace.pod("server").at("/status/podIP").asText();
        workspace.apply("""
                apiVersion: v1
                kind: Service
                metadata: {name: manual}
                spec: {ports: [{port: 8000}]}
                ---
                apiVersion: v1
                kind: Endpoints
                metadata: {name: manual}
                subsets: [{addresses: [{ip: %s}], ports: [{port: 80}]}]
                """.formatted(address));
        workspace.awaitTrue(
                () -> kubectl.attempt("", "exec", "client", "--", "wget", "-q", "-O", "-", "http://manual:8000/")
                        .out()
                        .equals("Welcome to nginx!\n"));
        kubectl.run("delete", "endpoints", "manual");
        workspace.awaitTrue(() -> kubectl.run("get", "endpointslices", "-l", "kubernetes.io/service-name=manual")
                .isEmpty());
    }
}
