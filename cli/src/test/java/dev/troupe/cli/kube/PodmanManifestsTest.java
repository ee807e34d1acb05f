package dev.troupe.cli.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.codec.YamlDocuments;
import dev.troupe.api.defaults.Defaults;
import dev.troupe.api.validation.Validation;
import dev.troupe.apicommands.manifest.Manifest;
import dev.troupe.apicommands.manifest.ManifestFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files under {@code podman} in the resources are the output of {@code podman kube generate}. */
class PodmanManifestsTest {
    private final List<String> notes = new ArrayList<>();

    @TempDir
    private Path directory;

    private List<Manifest> generated(String name) throws IOException {
        String file = "src/test/resources/podman/" + name + ".yaml";
        return PodmanManifests.adapt(ManifestFile.read(file, InputStream.nullInputStream()), directory, notes::add);
    }

    private List<Manifest> adapted(String yaml) {
        return PodmanManifests.adapt(
                ManifestFile.parse("file", yaml.getBytes(StandardCharsets.UTF_8)), directory, notes::add);
    }

    private JsonNode adaptedPod(String spec) {
        return adapted("{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {" + spec + "}}")
                .getFirst()
                .object()
                .path("spec");
    }

    private static JsonNode yaml(String text) {
        return YamlDocuments.one(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void assertValid(Manifest manifest) {
        KindDefinition kind = Kinds.builtIn().all().stream()
                .filter(each -> each.kind().equals(manifest.kind()))
                .findFirst()
                .orElseThrow();
        ObjectNode object = manifest.object().deepCopy();
        Json.child(object, "metadata").put("namespace", "default");
        Defaults.apply(kind, object);
        assertThat(Validation.create(kind, object)).as(manifest.toString()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"containers", "daemonset", "podman-only", "host-network", "service-of-podman-4"})
    void whatPodmanGeneratesBecomesValid(String name) throws IOException {
        assertThat(generated(name)).isNotEmpty().allSatisfy(PodmanManifestsTest::assertValid);
    }

    @Test
    void containersShareTheirVolumeWithTheirOwnRights() throws IOException {
        List<Manifest> manifests = generated("containers");
        JsonNode spec = manifests.getLast().object().path("spec");
        assertThat(manifests).extracting(Manifest::name).containsExactly("my-data.v1", "myweb.1-pod");
        assertThat(manifests
                        .getFirst()
                        .object()
                        .at("/spec/resources/requests/storage")
                        .asText())
                .isEqualTo("100Gi");
        assertThat(spec.path("volumes"))
                .hasSize(4)
                .contains(yaml("{name: my-data-v1-pvc, persistentVolumeClaim: {claimName: my-data.v1}}"));
        assertThat(spec.at("/containers/0/volumeMounts")).contains(yaml("{name: my-data-v1-pvc, mountPath: /data}"));
        assertThat(spec.at("/containers/1/volumeMounts"))
                .contains(yaml("{name: my-data-v1-pvc, mountPath: /data, readOnly: true}"));
        assertThat(spec.at("/containers/0/securityContext/capabilities"))
                .isEqualTo(yaml("{add: [NET_ADMIN], drop: [CHOWN]}"));
        assertThat(spec.path("hostnameOverride").asText()).isEqualTo("nas.example.org");
        assertThat(notes)
                .contains(
                        "Pod MyWeb.1-pod: its name is myweb.1-pod here",
                        "Pod MyWeb.1-pod: container Reader is reader here");
    }

    @Test
    void aServiceHasEachPortOnce() throws IOException {
        List<Manifest> manifests = generated("service-of-podman-4");
        assertThat(manifests.getFirst().object().at("/spec/ports").findValuesAsText("name"))
                .containsExactly("53", "8080", "53-udp");
        assertThat(manifests.getLast().object().at("/spec/volumes"))
                .contains(yaml("{name: tmpfs-host-1, emptyDir: {medium: Memory}}"));
        assertThat(notes).noneMatch(note -> note.contains("has no effect"));
    }

    @Test
    void namesWhatHasNoEffect() throws IOException {
        generated("podman-only");
        assertThat(notes)
                .contains(
                        "Pod plain-pod: the annotation io.podman.annotations.pids-limit/plain has no effect",
                        "Pod plain-pod: seLinuxOptions.filetype has no effect",
                        "Pod plain-pod: /proc stays masked, because procMount needs hostUsers: false");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {path: ./a/../html}                    | hostPath: {path: DIRECTORY/html}
            {path: here}                           | hostPath: {path: DIRECTORY/here}
            {path: new, type: DirectoryOrCreate}   | hostPath: {path: DIRECTORY/new, type: DirectoryOrCreate}
            {path: My_Data}                        | persistentVolumeClaim: {claimName: my-data}
            """)
    void aRelativePathStartsInTheDirectory(String hostPath, String source) throws IOException {
        Files.createDirectory(directory.resolve("here"));
        assertThat(adaptedPod("volumes: [{name: v, hostPath: " + hostPath + "}]")
                        .path("volumes"))
                .containsExactly(yaml("{name: v, " + source.replace("DIRECTORY", directory.toString()) + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image: localhost/app                                 | image: localhost/app, imagePullPolicy: IfNotPresent
            imagePullPolicy: never                               | imagePullPolicy: Never
            ports: [{hostPort: 53, protocol: udp}]               | ports: [{hostPort: 53, containerPort: 53, protocol: UDP}]
            envFrom: [{secretRef: {name: My_Login}}]             | envFrom: [{secretRef: {name: my-login}}]
            volumeMounts: [{name: a.b, mountPath: "/a:ro,Z"}]    | volumeMounts: [{name: a-b-2, mountPath: /a, readOnly: true}]
            volumeMounts: [{name: a-b, mountPath: "/a:b"}]       | volumeMounts: [{name: a-b, mountPath: "/a:b"}]
            """)
    void aContainerMayBeWrittenForPodman(String written, String sent) {
        JsonNode spec = adaptedPod("containers: [{" + written + "}], volumes: [{name: a.b}, {name: a-b}]");
        assertThat(spec.path("containers")).containsExactly(yaml("{" + sent + "}"));
    }

    @Test
    void aDeploymentNeedsNoSelectorAndGetsOneReplicaForEachHostPort() {
        Manifest deployment = adapted("""
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
                 spec: {replicas: 3, template: {spec: {containers: [{name: c, image: i, ports: [{hostPort: 80}]}]}}}}""").getFirst();
        PodmanManifests.limitReplicas(deployment, 2, notes::add);
        assertValid(deployment);
        assertThat(deployment.object().at("/spec/replicas").asInt()).isEqualTo(2);
    }

    @Test
    void twoObjectsNeverGetOneName() {
        assertThatThrownBy(() -> adapted("""
                        {apiVersion: v1, kind: Secret, metadata: {name: a_b}}
                        ---
                        {apiVersion: v1, kind: Secret, metadata: {name: a-b}}"""))
                .hasMessageEndingWith("both a_b and a-b would be named a-b; rename one of them");
        assertThatThrownBy(() -> adapted("""
                        {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {volumes: [
                          {name: a, persistentVolumeClaim: {claimName: app_data}},
                          {name: b, persistentVolumeClaim: {claimName: app-data}}]}}"""))
                .hasMessageContaining("both app_data and app-data would be named app-data");
        String start = "a".repeat(70);
        assertThat(PodmanNames.label(start + 1)).hasSize(63).isNotEqualTo(PodmanNames.label(start + 2));
    }

    @Test
    void onlyClaimsThatNothingElseCreatesAreUndeclared() {
        List<ManifestTarget> targets = adapted("""
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: declared}}
                ---
                {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {volumeClaimTemplates: [{metadata: {name: data}}]}}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: a}
                spec:
                  volumes:
                  - {name: a, persistentVolumeClaim: {claimName: declared}}
                  - {name: b, persistentVolumeClaim: {claimName: data-db-0}}
                  - {name: c, persistentVolumeClaim: {claimName: other}}
                  - {name: d, persistentVolumeClaim: {claimName: other}}
                """).stream()
                .map(manifest -> new ManifestTarget(
                        manifest, "/api/v1/namespaces/n/" + manifest.kind().toLowerCase(Locale.ROOT) + 's', "n"))
                .toList();
        assertValid(targets.getFirst().manifest());
        assertThat(NamedVolumes.undeclared(targets)).singleElement().satisfies(claim -> {
            assertThat(claim.name()).isEqualTo("other");
            assertValid(claim.manifest());
        });
    }
}
