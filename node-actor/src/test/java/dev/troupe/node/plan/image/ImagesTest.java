package dev.troupe.node.plan.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ImageName;
import dev.troupe.node.plan.BackOffEntry;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.Scene;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Names of images, pull policies, credentials and back-off. */
class ImagesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "busybox",
                "busybox:1.37",
                "library/busybox",
                "registry.example.org:5000/a/b-c_d:v1.0",
                "localhost/x",
                "a@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
            })
    void acceptsImageNames(String name) {
        assertThat(ImageName.fault(name)).isNull();
    }

    @Test
    void saysWhatIsWrongWithAName() {
        assertThat(ImageName.fault("BusyBox"))
                .isEqualTo("Failed to apply default image tag \"BusyBox\": couldn't parse image name \"BusyBox\":"
                        + " invalid reference format: repository name (library/BusyBox) must be lowercase");
        assertThat(ImageName.fault("a b"))
                .isEqualTo("Failed to apply default image tag \"a b\": couldn't parse image name \"a b\":"
                        + " invalid reference format");
        assertThat(ImageName.fault("")).isNotNull();
    }

    @Test
    void defaultsPolicyByTag() {
        assertThat(policy("busybox", "")).isEqualTo("Always");
        assertThat(policy("busybox:latest", "")).isEqualTo("Always");
        assertThat(policy("busybox:1", "")).isEqualTo("IfNotPresent");
        assertThat(policy("host:5000/busybox", "")).isEqualTo("Always");
        assertThat(policy("busybox:latest", "Never")).isEqualTo("Never");
    }

    private static String policy(String image, String policy) {
        Container container = new ContainerBuilder()
                .withImage(image)
                .withImagePullPolicy(policy)
                .build();
        return Pods.pullPolicy(container);
    }

    private static Secret dockerConfig(String auths) {
        String json = "{\"auths\":{" + auths + "}}";
        return new SecretBuilder()
                .addToData(
                        ".dockerconfigjson", Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8)))
                .build();
    }

    @Test
    void findsCredentialsForTheRegistry() {
        Secret secret = dockerConfig("\"https://index.docker.io/v1/\":{\"username\":\"me\",\"password\":\"p\"},"
                + "\"*.example.org\":{\"auth\":\""
                + Base64.getEncoder().encodeToString("you:q".getBytes(StandardCharsets.UTF_8))
                + "\"}");
        assertThat(names(PullSecrets.forImage("busybox:1", List.of(secret)))).containsExactly("me/p");
        assertThat(names(PullSecrets.forImage("r.example.org/x", List.of(secret))))
                .containsExactly("you/q");
        assertThat(PullSecrets.forImage("other.org/x", List.of(secret))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "https://index.docker.io/v1/, index.docker.io/me/app:1, true",
        "docker.io, index.docker.io/me/app, true",
        "docker.io/library, busybox, true",
        "docker.io/busybox, busybox, true",
        "index.docker.io/me, me/app, true",
        "index.docker.io/me, you/app, false",
        "index.docker.io.test, me/app, false",
        "https://example.org/v1, example.org/app, true",
        "https://index.docker.io/v1/, registry-1.docker.io/me/app, false",
        "registry-1.docker.io, me/app, false",
        "https://index.docker.io/v1/, localhost/app, false",
        "https://index.docker.io/v1/, Registry/app, false",
        "http://example.org/v2/team, example.org/team/app, true",
        "example.org/team, example.org/other, false",
        "example.org, example.org:5000/app, false",
        "example.org:443, example.org/app, false",
        "example.*, example.org:5000/app, false",
        "*.example.org:5000, a.example.org:5000/app, true",
        "*.example.org, a.b.example.org/app, false",
        "example.org, example.org.test/app, false",
        "[fd00::1]:5000, [fd00::1]:5000/app, true",
        "not a host, busybox, false"
    })
    void matchesKeysInEverySpelling(String key, String image, boolean sent) {
        assertThat(PullSecrets.forImage(image, List.of(login(key, "me")))).hasSize(sent ? 1 : 0);
    }

    private static Secret login(String key, String user) {
        return dockerConfig('"' + key + "\":{\"Username\":\"" + user + "\",\"password\":\"p\"}");
    }

    @Test
    void triesTheMostSpecificKeyFirstAndTheDefaultOnlyAlone() {
        List<Secret> secrets = List.of(
                login("index.docker.io", "default"),
                login("docker.io", "a"),
                login("docker.io/me", "b"),
                login("docker.io", "c"));
        assertThat(names(PullSecrets.forImage("me/app", secrets))).containsExactly("b/p", "a/p", "c/p");
    }

    @Test
    void theFieldAuthWinsAndMayHaveLineBreaks() {
        Secret secret = dockerConfig("\"docker.io\":{\"username\":\"old\",\"auth\":\"eW91\\nOnE=\\n\"}");
        assertThat(names(PullSecrets.forImage("x", List.of(secret)))).containsExactly("you/q");
    }

    @Test
    void passesOverBrokenSecrets() {
        Secret broken = new SecretBuilder().addToData(".dockerconfigjson", "!").build();
        Secret good = dockerConfig("\"docker.io\":{\"username\":\"me\",\"password\":\"p\"}");
        assertThat(names(PullSecrets.forImage("x", List.of(broken, good)))).containsExactly("me/p");
    }

    private static List<String> names(List<PullCredential> credentials) {
        return credentials.stream()
                .map(c -> c.auth().username() + "/" + c.auth().password())
                .toList();
    }

    @Test
    void backOffDoublesToFiveMinutes() {
        Instant now = Scene.NOW;
        BackOffEntry backOff = BackOffEntry.next(null, now, now);
        StringBuilder seen = new StringBuilder(backOff.text());
        for (int i = 0; i < 6; i++) {
            backOff = BackOffEntry.next(backOff, now, now);
            seen.append(' ').append(backOff.text());
        }
        assertThat(seen.toString()).isEqualTo("10s 20s 40s 1m20s 2m40s 5m0s 5m0s");
        assertThat(BackOffEntry.notBefore(backOff, now)).isEqualTo(now.plus(Duration.ofMinutes(5)));
        assertThat(BackOffEntry.notBefore(backOff, now.plusSeconds(601))).isEqualTo(now.plusSeconds(601));
    }
}
