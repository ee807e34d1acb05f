package dev.troupe.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Which claims may request more space, and which get a warning. */
final class ClaimExpansionTest {
    private static ServerFixture server;

    @BeforeAll
    static void start() throws Exception {
        server = new ServerFixture();
        for (String name : new String[] {"growing", "fixed"}) {
            server.cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "%s"},
                 "provisioner": "example.com/any", "allowVolumeExpansion": %s}""".formatted(name, name.equals("growing"))));
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpResponse<String> grow(String storageClass, String phase, String size) throws Exception {
        String name = ("of-" + storageClass + "-" + phase + "-" + size).toLowerCase(Locale.ROOT);
        server.cluster.create((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"namespace": "default", "name": "%s"},
             "spec": {"accessModes": ["ReadWriteOnce"], "storageClassName": "%s",
              "resources": {"requests": {"storage": "2Gi"}}}, "status": {"phase": "%s", "capacity": {"storage": "500Mi"}}}""".formatted(name, storageClass, phase)));
        return server.patch(
                "/api/v1/namespaces/default/persistentvolumeclaims/" + name,
                "application/merge-patch+json",
                "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"" + size + "\"}}}}");
    }

    @Test
    void theClassMustAllowIt() throws Exception {
        assertThat(grow("growing", "Bound", "3Gi").statusCode()).isEqualTo(200);
        assertThat(grow("fixed", "Bound", "1Gi").statusCode()).isEqualTo(200);
        HttpResponse<String> refused = grow("fixed", "Bound", "3Gi");
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(Json.read(refused.body()).path("message").asText())
                .isEqualTo(
                        "persistentvolumeclaims \"of-fixed-bound-3gi\" is forbidden: only dynamically provisioned pvc can"
                                + " be resized and the storageclass that provisions the pvc must support resize");
        assertThat(grow("", "Bound", "3Gi").statusCode()).isEqualTo(403);
    }

    private static List<String> warnings(String storageClass, String mode, String limit) throws Exception {
        HttpResponse<String> created = server.post(
                "/api/v1/namespaces/default/persistentvolumeclaims", """
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim",
             "metadata": {"generateName": "c-", "annotations": {"local.troupe.dev/size-limit": "%s"}},
             "spec": {"accessModes": ["%s"], "storageClassName": "%s", "resources": {"requests": {"storage": "2Gi"}}}}""".formatted(limit, mode, storageClass));
        assertThat(created.statusCode()).isEqualTo(201);
        return created.headers().allValues("Warning");
    }

    @Test
    void aClaimIsWarnedOfWhatALocalVolumeLacks() throws Exception {
        server.cluster.create((ObjectNode) Json.read("""
            {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "local"},
             "provisioner": "local.troupe.dev"}"""));
        for (String mode : List.of("ReadWriteMany", "ReadOnlyMany")) {
            assertThat(warnings("local", mode, "file-system"))
                    .singleElement()
                    .asString()
                    .contains("is on one node", mode);
        }
        assertThat(warnings("local", "ReadWriteOnce", "off"))
                .singleElement()
                .asString()
                .contains("size-limit]: is ignored");
        assertThat(warnings("local", "ReadWriteOnce", "none"))
                .singleElement()
                .asString()
                .contains("only a StorageClass can switch the size limit off");
        assertThat(warnings("local", "ReadWriteOnce", "file-system")).isEmpty();
        assertThat(warnings("fixed", "ReadWriteMany", "none")).isEmpty();
    }

    @Test
    void theClaimMustBeBound() throws Exception {
        assertThat(grow("growing", "Pending", "3Gi").body())
                .contains("Only bound persistent volume claims can be expanded");
    }
}
