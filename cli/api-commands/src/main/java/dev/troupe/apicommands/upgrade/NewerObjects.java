package dev.troupe.apicommands.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.Resources;
import dev.troupe.api.gates.NewerApi;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.pki.client.RestClient;
import dev.troupe.pki.client.RestResponse;
import dev.troupe.protocol.object.OwnTrustBundles;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Finds the objects that use the {@link NewerApi}, and that would therefore not work after a rollback. */
final class NewerObjects {
    private NewerObjects() {}

    /** Returns a sorted line for each, such as {@code StatefulSet shop/db (spec.…maxUnavailable)}. */
    static List<String> find(RestClient api) throws IOException {
        List<String> found = new ArrayList<>();
        for (KindDefinition kind : Kinds.builtIn().all()) {
            // A request is named through its pod, and goes with it.
            boolean isRequest = kind.resource().equals(Resources.POD_CERTIFICATE_REQUESTS);
            boolean isConcerned = NewerApi.isNewKind(kind.resource())
                    || !NewerApi.fieldsOf(kind).isEmpty();
            if (isConcerned && !isRequest) {
                search(api, kind, found);
            }
        }
        return found.stream().sorted().toList();
    }

    private static void search(RestClient api, KindDefinition kind, List<String> found) throws IOException {
        String path = (kind.group().isEmpty() ? "/api/" : "/apis/") + kind.apiVersion() + '/' + kind.plural();
        String next = "";
        do {
            RestResponse response = api.get(
                            path + "?limit=500&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8))
                    .send();
            if (response.missing() && NewerApi.isNewKind(kind.resource())) {
                return; // this control node is older, so the cluster refuses the kind
            }
            JsonNode page = RemoteNodes.accepted(response, "the API").body();
            for (JsonNode object : page.path("items")) {
                found.addAll(needsOf(kind, object));
            }
            next = page.at("/metadata/continue").asText("");
        } while (!next.isEmpty());
    }

    private static List<String> needsOf(KindDefinition kind, JsonNode object) {
        if (isHarmless(kind, object)) {
            return List.of();
        }
        ObjectMetaView metadata = ObjectMetaView.of(object);
        String name = kind.kind() + ' ' + (kind.namespaced() ? metadata.namespace() + '/' : "") + metadata.name();
        if (NewerApi.isNewKind(kind.resource())) {
            return List.of(name);
        }
        List<String> fields = NewerApi.fieldsOf(kind).stream()
                .filter(field -> field.isUsedBy(object))
                .map(NewerApi.Field::toString)
                .toList();
        return fields.isEmpty() ? List.of() : List.of(name + " (" + String.join(", ", fields) + ')');
    }

    /** Whether an object only holds an earlier revision of a Deployment, or Troupe publishes it by itself. */
    private static boolean isHarmless(KindDefinition kind, JsonNode object) {
        return switch (kind.resource()) {
            case Resources.REPLICA_SETS -> object.at("/spec/replicas").asInt() == 0;
            case Resources.CLUSTER_TRUST_BUNDLES ->
                OwnTrustBundles.contains(kind.key("", ObjectMetaView.of(object).name()));
            default -> false;
        };
    }
}
