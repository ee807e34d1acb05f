package dev.troupe.apicommands.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import dev.troupe.api.Json;
import dev.troupe.pki.KubeconfigContext;
import dev.troupe.pki.PastMarker;

/** A kubeconfig whose server is the cluster at one revision. */
public final class PastKubeconfig {
    private static final String PREFIX = "/troupe/at/";

    private final ObjectNode tree;

    /** @param moment the server's answer about the moment: its {@code revision}, {@code time}, {@code moment} and {@code path} */
    public PastKubeconfig(KubeconfigContext present, JsonNode moment) {
        // The present one may be a kubeconfig of the past already.
        String server = present.server().toString().replaceFirst("(" + PREFIX + "[^/]*)?/*$", "");
        // One name for all moments, because k9s keeps a directory of settings for each.
        String name = present.clusterName().replaceFirst("-past$", "") + "-past";
        this.tree = present.standalone(name, server + Json.text(moment, "path"));
        mark((ObjectNode) tree.at("/users/0/user"), Json.text(moment, "moment"));
        tree.putArray("extensions")
                .addObject()
                .put("name", "troupe-moment")
                .putObject("extension")
                .put("revision", moment.path("revision").asLong())
                .put("time", Json.text(moment, "time"));
    }

    private static void mark(ObjectNode user, String moment) {
        if (Json.text(user, "as").isEmpty()) {
            user.put("as", PastMarker.SELF);
        }
        Json.child(user, "as-user-extra").putArray(PastMarker.EXTRA).add(moment);
    }

    public String json() {
        return tree.toPrettyString() + '\n';
    }

    public String yaml() throws JsonProcessingException {
        return new ObjectMapper(new YAMLFactory()
                        .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                        .disable(YAMLGenerator.Feature.SPLIT_LINES))
                .writeValueAsString(tree);
    }
}
