package dev.troupe.apicommands.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.pki.KubeconfigContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PastKubeconfigTest {
    private static PastKubeconfig at(Path file, int revision) throws IOException {
        return new PastKubeconfig(
                KubeconfigContext.current(file),
                Json.object()
                        .put("revision", revision)
                        .put("moment", Integer.toString(revision))
                        .put("path", "/troupe/at/" + revision));
    }

    @Test
    void keepsTheCredentialsAndTheNamespaceOfOnlyTheChosenContext(@TempDir Path directory) throws IOException {
        Path present = Files.writeString(directory.resolve("config"), """
            current-context: mine
            clusters:
            - {name: other, cluster: {server: "https://other.invalid"}}
            - {name: prod, cluster: {server: "https://prod.invalid:6443/", certificate-authority: ca.crt}}
            users:
            - {name: other, user: {token: not-mine}}
            - name: ann
              user: {client-key: keys/ann.key, tokenFile: /run/token, token: "0123", exec: {command: ./login, args: [now]}}
            contexts:
            - {name: mine, context: {cluster: prod, user: ann, namespace: shop}}
            """);
        Path past = Files.createDirectory(directory.resolve("elsewhere")).resolve("past");
        Files.writeString(past, at(present, 5).yaml());

        JsonNode again = Json.read(at(past, 7).json());

        assertThat(Files.readString(past)).doesNotContain("not-mine", "other");
        assertThat(again.at("/clusters/0/cluster"))
                .isEqualTo(Json.object()
                        .put("server", "https://prod.invalid:6443/troupe/at/7")
                        .put("certificate-authority", directory + "/ca.crt"));
        JsonNode user = again.at("/users/0/user");
        assertThat(Json.text(user, "client-key")).isEqualTo(directory + "/keys/ann.key");
        assertThat(Json.text(user, "tokenFile")).isEqualTo("/run/token");
        assertThat(user.path("token").textValue()).isEqualTo("0123");
        assertThat(user.at("/exec/command").asText()).isEqualTo(directory + "/./login");
        assertThat(Json.text(user, "as")).isEqualTo("troupe:self");
        assertThat(Json.texts(user.at("/as-user-extra/troupe-at"))).containsExactly("7");
        assertThat(KubeconfigContext.current(past).impersonation()).isEmpty();
        assertThat(again.at("/contexts/0/context/namespace").asText()).isEqualTo("shop");
        assertThat(Json.text(again, "current-context")).isEqualTo("prod-past");
    }

    private static Path asBob(Path directory) throws IOException {
        return Files.writeString(directory.resolve("config"), """
            current-context: c
            clusters: [{name: c, cluster: {server: "https://prod.invalid"}}]
            users: [{name: u, user: {token: t, as: bob, as-user-extra: {team: [red]}}}]
            contexts: [{name: c, context: {cluster: c, user: u}}]
            """);
    }

    @Test
    void keepsAnImpersonation(@TempDir Path directory) throws IOException {
        Path past = Files.writeString(
                directory.resolve("past"), at(asBob(directory), 5).yaml());

        assertThat(Files.readString(past)).contains("troupe-at:");
        assertThat(KubeconfigContext.current(past).impersonation())
                .containsExactly(Map.entry("Impersonate-User", "bob"), Map.entry("Impersonate-Extra-team", "red"));
    }
}
