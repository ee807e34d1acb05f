package dev.troupe.node.plan.image;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.node.port.RegistryAuth;
import dev.troupe.protocol.log.FailureLog;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;

/** Reads credentials for registries from imagePullSecrets. */
public final class PullSecrets {
    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(PullSecrets.class), "node-agent");

    private PullSecrets() {}

    /** The credentials for the image's registry, in the order of the secrets. Invalid secrets are ignored. */
    public static List<PullCredential> forImage(String image, Collection<Secret> secrets) {
        List<PullCredential> found = new ArrayList<>();
        for (Secret secret : secrets) {
            Map<String, String> data = secret.getData() == null ? Map.of() : secret.getData();
            String source = source(secret);
            try {
                if (data.containsKey(".dockerconfigjson")) {
                    collect(image, read(data.get(".dockerconfigjson")).path("auths"), source, found);
                } else if (data.containsKey(".dockercfg")) {
                    collect(image, read(data.get(".dockercfg")), source, found);
                }
            } catch (IllegalArgumentException | UncheckedIOException e) {
                // The pull is tried with the others, as by a kubelet. The exception's message may quote the secret.
                FAILURES.warn(
                        "read the pull secret",
                        secret.getMetadata() == null ? "" : secret.getMetadata().getName(),
                        "it is not JSON in base64");
            }
        }
        return found;
    }

    private static String source(Secret secret) {
        ObjectMeta metadata = secret.getMetadata() == null ? new ObjectMeta() : secret.getMetadata();
        return metadata.getNamespace() + "/" + metadata.getName() + "/" + metadata.getUid();
    }

    private static JsonNode read(String base64) {
        return Json.read(Base64.getDecoder().decode(base64));
    }

    private static void collect(String image, JsonNode registries, String source, List<PullCredential> into) {
        String full = ImageNames.registry(image).equals("docker.io") && !image.startsWith("docker.io/")
                ? "docker.io/" + image
                : image;
        registries.properties().forEach(entry -> {
            if (fits(full, entry.getKey())) {
                into.add(new PullCredential(auth(entry.getValue()), source));
            }
        });
    }

    private static boolean fits(String image, String registry) {
        String pattern = registry.replaceFirst("^https?://", "").replaceFirst("/(v1|v2)?/?$", "");
        if (pattern.equals("index.docker.io")) {
            pattern = "docker.io";
        }
        int slash = pattern.indexOf('/');
        String host = slash < 0 ? pattern : pattern.substring(0, slash);
        String path = slash < 0 ? "" : pattern.substring(slash);
        String imageHost = image.substring(0, image.indexOf('/'));
        String imagePath = image.substring(image.indexOf('/'));
        String glob = "\\Q" + host.replace("*", "\\E[^.]*\\Q") + "\\E";
        return imageHost.matches(glob) && imagePath.startsWith(path);
    }

    private static RegistryAuth auth(JsonNode entry) {
        String username = Json.text(entry, "username");
        String password = Json.text(entry, "password");
        String auth = Json.text(entry, "auth");
        if (username.isEmpty() && !auth.isEmpty()) {
            String pair = new String(Base64.getDecoder().decode(auth), StandardCharsets.UTF_8);
            int colon = pair.indexOf(':');
            if (colon >= 0) {
                username = pair.substring(0, colon);
                password = pair.substring(colon + 1);
            }
        }
        // Already selected for this image; containerd would parse the registry as a URL, which host:port is not.
        return new RegistryAuth(
                username, password, auth, "", Json.text(entry, "identitytoken"), Json.text(entry, "registrytoken"));
    }
}
