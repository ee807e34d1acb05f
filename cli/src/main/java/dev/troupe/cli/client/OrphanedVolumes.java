package dev.troupe.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.volume.OrphanedVolume;
import dev.troupe.protocol.volume.VolumeDeletion;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;

/** The content of local volumes without a PersistentVolume, on all nodes of a cluster. */
public final class OrphanedVolumes implements AutoCloseable {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(60);

    private final ApiHttpClient http;
    private final URI server;

    /** @param isRemoving whether its node has been asked to delete it */
    public record OnNode(String node, OrphanedVolume volume, boolean isRemoving) {}

    public OrphanedVolumes(Credentials credentials) {
        this.http = new ApiHttpClient(credentials.tls(), ANSWER_LIMIT);
        this.server = credentials.server();
    }

    /** As the nodes have last reported them. */
    public List<OnNode> list() throws IOException {
        JsonNode nodes = http.ask(request("nodes")).orThrow("nodes").body().path("items");
        return nodes.valueStream()
                .flatMap(node -> OrphanedVolume.of(node).stream()
                        .map(volume -> new OnNode(
                                node.at("/metadata/name").asText(),
                                volume,
                                VolumeDeletion.of(node, volume.name()).isPresent())))
                .toList();
    }

    /**
     * The listed volumes with a name.
     *
     * @throws IllegalArgumentException if there is none, or it has a PersistentVolume again
     */
    public List<OnNode> named(String name) throws IOException {
        List<OnNode> found = list().stream()
                .filter(orphan -> orphan.volume().name().equals(name))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException(
                    "no node has an orphaned volume " + name + "; see troupe volume orphans");
        }
        ApiAnswer volume = http.ask(request("persistentvolumes/" + name));
        if (!volume.missing()) {
            volume.orThrow("volume " + name);
            throw new IllegalArgumentException("volume " + name + " has a PersistentVolume again");
        }
        return found;
    }

    /** Asks the node to delete the content. It does not if the volume has a PersistentVolume by then. */
    public void remove(OnNode orphan) throws IOException {
        byte[] patch = Json.write(VolumeDeletion.patch(orphan.volume().name(), VolumeDeletion.REQUESTED));
        http.ask(request("nodes/" + orphan.node())
                        .header("Content-Type", "application/merge-patch+json")
                        .method("PATCH", HttpRequest.BodyPublishers.ofByteArray(patch)))
                .orThrow("node " + orphan.node());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(server.resolve("/api/v1/" + path));
    }

    @Override
    public void close() {
        http.close();
    }
}
