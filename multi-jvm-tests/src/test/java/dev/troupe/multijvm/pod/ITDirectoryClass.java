package dev.troupe.multijvm.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.Runbook;
import dev.troupe.multijvm.SharedCluster;
import dev.troupe.multijvm.Workspace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The manual's class for plain directories, with the policy that keeps other namespaces from it. */
@Execution(ExecutionMode.SAME_THREAD)
@SharedCluster
class ITDirectoryClass {
    private static final String REFUSAL = "this namespace may not have volumes without a size limit";
    private static final String NO_LIMIT = "local.troupe.dev/size-limit: none";
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: user}
            spec:
              terminationGracePeriodSeconds: 0
              containers:
              - name: main
                image: busybox:1.37
                command: [sleep, infinity]
                securityContext: {runAsUser: 1000}
                volumeMounts: [{name: files, mountPath: /files}]
              volumes: [{name: files, persistentVolumeClaim: {claimName: data}}]
            """;

    private Workspace workspace;
    private Kubectl kubectl;

    @BeforeEach
    void open(Workspace workspace) {
        this.workspace = workspace;
        this.kubectl = workspace.kubectl();
    }

    @AfterEach
    void deleteTheClass() {
        kubectl.attempt(manifest("shop"), "delete", "--ignore-not-found", "-f", "-");
    }

    private static String manifest(String allowedNamespace) {
        return Runbook.of("workloads/volumes.md", "A class for plain directories")
                .with("kubectl apply -f - <<'END'\n", "")
                .with("\nEND\n", "\n")
                .with("shop", allowedNamespace)
                .commands();
    }

    private static String claim(String name, String storageClass, String annotation) {
        return """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: %s, annotations: {%s}}
            spec: {storageClassName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Mi}}}
            """.formatted(name, annotation, storageClass);
    }

    private String answerTo(String claim) {
        return kubectl.attempt(claim, "create", "--dry-run=server", "-f", "-").all();
    }

    @Test
    void aPodOfAnAllowedNamespaceWritesMoreThanItsClaimAsksFor() {
        workspace.apply(manifest(workspace.namespace()));
        workspace.apply(claim("data", "directory", ""));
        workspace.apply(POD);
        workspace.awaitReady("user");
        String fill = "dd if=/dev/zero of=/files/large bs=1M count=16 conv=fsync 2>/dev/null; stat -c %s /files/large";
        assertThat(workspace.shell("user", fill)).isEqualTo("16777216\n");
        assertThat(kubectl.run("describe", "pvc", "data")).contains(NO_LIMIT);

        kubectl.run("patch", "pvc", "data", "-p", """
            {"spec": {"resources": {"requests": {"storage": "1Gi"}}}}""");
        workspace.awaitSaid(
                said -> assertThat(said).isEqualTo("1Gi"), "get", "pvc/data", "-o=jsonpath={.status.capacity.storage}");
    }

    @Test
    void anotherNamespaceGetsOnlyVolumesWithALimit() {
        workspace.apply(claim("earlier", "directory", ""));
        workspace.apply(manifest("shop"));
        workspace.awaitTrue(() -> answerTo(claim("data", "directory", "")).contains(REFUSAL));
        assertThat(answerTo(claim("data", "null", "volume.beta.kubernetes.io/storage-class: directory")))
                .contains(REFUSAL);

        assertThat(kubectl.attempt(claim("data", "standard", NO_LIMIT), "apply", "-f", "-")
                        .all())
                .contains("only a StorageClass can switch the size limit off");
        workspace.apply(POD);
        workspace.awaitReady("user");
        assertThat(workspace.shell("user", "dd if=/dev/zero of=/files/large bs=1M count=16 2>&1; true"))
                .contains("No space left on device");

        // The policy must not keep the finalizer on a claim that is older than itself.
        kubectl.run("delete", "pvc", "earlier", "--wait=false");
        workspace.awaitGone("persistentvolumeclaims/earlier");
    }
}
