package dev.troupe.node.plan.image;

import com.typesafe.config.Config;
import dev.troupe.api.ImageName;
import java.util.List;
import java.util.Locale;

/**
 * Which of the node's images a pod may use only with its own pull credentials.
 *
 * @param allowlist names without tag, or prefixes that end with {@code /*}; only one of the policies uses it
 */
public record ImageVerification(Policy policy, List<String> allowlist) {

    /** The kubelet's policies, by its own names. */
    public enum Policy {
        NEVER_VERIFY,
        NEVER_VERIFY_PRELOADED_IMAGES,
        NEVER_VERIFY_ALLOWLISTED_IMAGES,
        ALWAYS_VERIFY
    }

    /**
     * @param node the object {@code troupe.node}
     * @throws IllegalArgumentException if the policy is unknown
     */
    public static ImageVerification of(Config node) {
        String name = node.getString("image-pull-credentials-verification-policy");
        for (Policy policy : Policy.values()) {
            if (policy.name().replace("_", "").equals(name.toUpperCase(Locale.ROOT))) {
                return new ImageVerification(policy, node.getStringList("preloaded-images-verification-allowlist"));
            }
        }
        throw new IllegalArgumentException("unknown troupe.node.image-pull-credentials-verification-policy: " + name);
    }

    /** @param pulledHere whether the agent has pulled the image; false if it was loaded from an archive */
    public boolean isDemanded(String image, boolean pulledHere) {
        return switch (policy) {
            case NEVER_VERIFY -> false;
            case NEVER_VERIFY_PRELOADED_IMAGES -> pulledHere;
            case NEVER_VERIFY_ALLOWLISTED_IMAGES -> {
                String name = ImageName.repository(image);
                yield allowlist.stream().noneMatch(entry -> covers(entry, name));
            }
            case ALWAYS_VERIFY -> true;
        };
    }

    private static boolean covers(String entry, String repository) {
        if (!entry.endsWith("/*")) {
            return repository.equals(ImageName.locate(entry));
        }
        // With a second level, docker.io/* does not become docker.io/library/*.
        String below = ImageName.locate(entry + "/*");
        return repository.startsWith(below.substring(0, below.length() - "*/*".length()));
    }
}
