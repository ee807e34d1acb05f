package dev.troupe.apicommands.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.apicommands.access.Credentials;
import dev.troupe.pki.client.RestClient;
import dev.troupe.pki.client.RestResponse;
import dev.troupe.protocol.history.SecretErasure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The deleted Secrets and claims whose content a cluster keeps. */
public final class KeptObjects implements AutoCloseable {
    public static final String SECRET = "Secret";
    public static final String CLAIM = "PersistentVolumeClaim";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String JSON = "application/json";
    private static final int CONFLICT = 409;

    private final HistoryClient history;
    private final RestClient api;

    /** The lines of {@code /troupe/kept}: the first has the settings. */
    public record Listing(JsonNode times, List<JsonNode> items) {}

    public KeptObjects(Credentials credentials) {
        this.history = new HistoryClient(credentials);
        this.api = credentials.client().timeout(TIMEOUT).build();
    }

    /** @param namespace empty for all */
    public Listing list(String namespace) throws IOException {
        List<JsonNode> lines = new ArrayList<>();
        history.lines("kept", Map.of("namespace", namespace), lines::add);
        if (lines.isEmpty()) {
            throw new IOException("the cluster's answer about kept objects is empty");
        }
        return new Listing(lines.getFirst(), lines.subList(1, lines.size()));
    }

    /**
     * The items for an argument such as {@code secret/db}. A name can have been deleted several times.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static List<JsonNode> named(Listing listing, String namespace, String argument) {
        int slash = argument.indexOf('/');
        String kind = switch (slash < 0 ? "" : argument.substring(0, slash)) {
            case "secret", "secrets" -> SECRET;
            case "pvc", "persistentvolumeclaim", "persistentvolumeclaims" -> CLAIM;
            default -> throw new IllegalArgumentException(argument + " is neither secret/NAME nor pvc/NAME");
        };
        List<JsonNode> found = listing.items().stream()
                .filter(item -> Json.text(item, "kind").equals(kind)
                        && Json.text(item, "namespace").equals(namespace)
                        && Json.text(item, "name").equals(argument.substring(slash + 1)))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException(
                    "nothing of " + argument + " is kept in the namespace " + namespace + "; see troupe kept");
        }
        return found;
    }

    /** Ends the time of an item. A volume that has changed since it was listed stays, because it may have a claim again. */
    public void erase(JsonNode item) throws IOException {
        if (Json.text(item, "kind").equals(SECRET)) {
            requestErasure(SecretErasure.of(item.path("revision").asLong()));
            return;
        }
        String volume = Json.text(item, "volume");
        ObjectNode options = Json.object().put("apiVersion", "v1").put("kind", "DeleteOptions");
        options.putObject("preconditions")
                .put("resourceVersion", item.path("volumeRevision").asText());
        RestResponse response = api.delete("/api/v1/persistentvolumes/" + volume)
                .body(JSON, Json.write(options))
                .send();
        if (response.status() == CONFLICT) {
            throw new IllegalStateException("volume " + volume + " has just changed, and stays; see troupe kept");
        }
        if (!response.missing()) {
            response.orThrow("volume " + volume);
        }
    }

    /** Ends the time of all Secrets that are deleted by now. */
    public void eraseAllSecrets() throws IOException {
        requestErasure(SecretErasure.ALL);
    }

    /** If an interrupted call has left the request behind, it is enough to delete it. */
    private void requestErasure(ResourceKey key) throws IOException {
        String secrets = "/api/v1/namespaces/" + key.namespace() + "/secrets";
        String subject = "an erasure is ordered by a Secret in " + key.namespace();
        ObjectNode request = Json.object().put("apiVersion", "v1").put("kind", SECRET);
        request.putObject("metadata").put("name", key.name());
        RestResponse created = api.post(secrets).body(JSON, Json.write(request)).send();
        if (created.status() != CONFLICT) {
            created.orThrow(subject);
        }
        RestResponse deleted = api.delete(secrets + '/' + key.name()).send();
        if (!deleted.missing()) {
            deleted.orThrow(subject);
        }
    }

    @Override
    public void close() {
        history.close();
        api.close();
    }
}
