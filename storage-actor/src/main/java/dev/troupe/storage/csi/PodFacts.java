package dev.troupe.storage.csi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.volume.csi.CsiVolume;
import dev.troupe.storage.plan.VolumeSpec;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** What a driver wants to know about the pod for which it publishes a volume. */
final class PodFacts {
    private static final String FACTS = "csi.storage.k8s.io/";
    private static final long TOKEN_SECONDS = 3600;

    private final CsiObjects objects;

    PodFacts(CsiObjects objects) {
        this.objects = objects;
    }

    /** @param features the {@code spec} of the CSIDriver */
    CsiVolume addTo(CsiVolume volume, VolumeSpec.Csi spec, Pod pod, JsonNode features) {
        Map<String, String> context = new LinkedHashMap<>(spec.attributes());
        Map<String, String> secrets = new HashMap<>(objects.secret(spec.publishSecret()));
        if (features.path("podInfoOnMount").asBoolean()) {
            addPod(context, pod, spec.isEphemeral());
        }
        addTokens(features.path("serviceAccountTokenInSecrets").asBoolean() ? secrets : context, pod, features);
        return volume.with(context, secrets);
    }

    private static void addPod(Map<String, String> context, Pod pod, boolean isEphemeral) {
        String account = pod.getSpec().getServiceAccountName();
        context.put(FACTS + "pod.name", pod.getMetadata().getName());
        context.put(FACTS + "pod.namespace", pod.getMetadata().getNamespace());
        context.put(FACTS + "pod.uid", pod.getMetadata().getUid());
        context.put(FACTS + "serviceAccount.name", account == null ? "" : account);
        context.put(FACTS + "ephemeral", Boolean.toString(isEphemeral));
    }

    private void addTokens(Map<String, String> target, Pod pod, JsonNode features) {
        ObjectNode tokens = Json.object();
        for (JsonNode request : features.path("tokenRequests")) {
            String audience = Json.text(request, "audience");
            long seconds = request.path("expirationSeconds").asLong(TOKEN_SECONDS);
            tokens.set(audience, objects.tokenStatus(pod, audience, seconds));
        }
        if (!tokens.isEmpty()) {
            target.put(FACTS + "serviceAccount.tokens", tokens.toString());
        }
    }
}
