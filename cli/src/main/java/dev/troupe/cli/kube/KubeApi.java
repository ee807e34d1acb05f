package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.cli.client.ApiAnswer;
import dev.troupe.cli.client.ApiHttpClient;
import dev.troupe.cli.client.Credentials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The requests of {@code troupe kube}. Servers that are busy for a moment are asked again. */
final class KubeApi implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int ATTEMPTS = 10;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int UNAVAILABLE = 503;

    private final Credentials credentials;
    private final Consumer<String> say;
    private final ApiHttpClient http;
    private final Map<String, JsonNode> resources = new HashMap<>();

    /** @param say receives the server's warnings, a line each */
    KubeApi(Credentials credentials, Consumer<String> say) {
        this.credentials = credentials;
        this.say = say;
        this.http = new ApiHttpClient(credentials.tls(), TIMEOUT);
    }

    ApiAnswer get(String path) {
        return send(request(path).GET());
    }

    ApiAnswer create(String collection, JsonNode object) {
        return send(request(collection + "?fieldValidation=Strict")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofByteArray(Json.write(object))));
    }

    /** Creates an object, or changes an existing one so that it has all these fields. */
    ApiAnswer apply(String path, JsonNode object) {
        return send(request(path + "?fieldManager=troupe-kube&force=true&fieldValidation=Strict")
                .header("Content-Type", "application/apply-patch+yaml")
                .method("PATCH", BodyPublishers.ofByteArray(Json.write(object))));
    }

    /** @param patch a merge patch */
    ApiAnswer patch(String path, JsonNode patch) {
        return send(request(path)
                .header("Content-Type", "application/merge-patch+json")
                .method("PATCH", BodyPublishers.ofByteArray(Json.write(patch))));
    }

    /** @param parts whether everything that it owns is deleted before it */
    ApiAnswer delete(String path, boolean parts) {
        return send(
                request(path + (parts ? "?propagationPolicy=Foreground" : "")).DELETE());
    }

    /** The objects of a collection; none if it does not exist. */
    List<JsonNode> list(String collection) {
        return get(collection).body().path("items").valueStream().toList();
    }

    /**
     * Finds the place of an object.
     *
     * @param otherwise the namespace of objects without a namespace
     * @throws IllegalArgumentException if the cluster does not know the kind
     */
    ManifestTarget locate(Manifest manifest, String otherwise) {
        String group = (manifest.apiVersion().contains("/") ? "/apis/" : "/api/") + manifest.apiVersion();
        for (JsonNode resource :
                resources.computeIfAbsent(group, path -> get(path).body()).path("resources")) {
            if (Json.text(resource, "kind").equals(manifest.kind())
                    && !Json.text(resource, "name").contains("/")) {
                boolean namespaced = resource.path("namespaced").asBoolean();
                String namespace = !namespaced ? "" : manifest.namespace().isEmpty() ? otherwise : manifest.namespace();
                String within = namespaced ? "/namespaces/" + namespace : "";
                return new ManifestTarget(manifest, group + within + '/' + Json.text(resource, "name"), namespace);
            }
        }
        throw new IllegalArgumentException(
                manifest + ": the cluster has no kind " + manifest.kind() + " in " + manifest.apiVersion());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(credentials.server().resolve(path)).header("Accept", "application/json");
    }

    private ApiAnswer send(HttpRequest.Builder request) {
        try {
            for (int attempt = 1; ; attempt++) {
                ApiAnswer answer = http.ask(request);
                int status = answer.status();
                if (attempt == ATTEMPTS || status != TOO_MANY_REQUESTS && status != UNAVAILABLE) {
                    warnings(answer.headers().allValues("Warning"));
                    return answer;
                }
                TimeUnit.SECONDS.sleep(1);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** The text is between quotes, after a code and an agent. */
    private void warnings(List<String> headers) {
        for (String header : headers) {
            int quote = header.indexOf('"');
            say.accept("Warning: "
                    + (quote < 0
                            ? header
                            : header.substring(quote + 1, Math.max(quote + 1, header.lastIndexOf('"')))
                                    .replace("\\\"", "\"")));
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
