package dev.troupe.api;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/** The names of images in the cluster's own registry: {@code troupe.internal/NAMESPACE/REPOSITORY:TAG}. */
public final class RegistryNames {
    /** No DNS server knows it: each node tells its runtime which control nodes stand for it. */
    public static final String HOST = "troupe.internal";

    /** How many layers an image may have, and how many manifests an index. */
    public static final int MAX_PARTS = 256;

    /** The manifests of images and their indexes, in the formats of OCI and of Docker. */
    public static final List<String> MEDIA_TYPES = List.of(
            "application/vnd.oci.image.manifest.v1+json",
            "application/vnd.oci.image.index.v1+json",
            "application/vnd.docker.distribution.manifest.v2+json",
            "application/vnd.docker.distribution.manifest.list.v2+json");

    private static final int MAX_REPOSITORY_LENGTH = 160;
    private static final int READABLE_LENGTH = 40;
    private static final Pattern REPOSITORY = Pattern.compile("[a-z0-9]++(?:(?:__|[._/]|-++)[a-z0-9]++)*+");
    private static final Pattern TAG = Pattern.compile("\\w[\\w.-]{0,127}");
    private static final Pattern DIGEST = Pattern.compile("sha256:[a-f0-9]{64}|sha512:[a-f0-9]{128}");

    private RegistryNames() {}

    /** Whether a pod's image comes from this registry. */
    public static boolean isOwn(String image) {
        return image.startsWith(HOST + '/');
    }

    /** Returns whether a name, given without its namespace, is valid for a repository. */
    public static boolean isRepository(String name) {
        return name.length() <= MAX_REPOSITORY_LENGTH
                && REPOSITORY.matcher(name).matches();
    }

    public static boolean isTag(String text) {
        return TAG.matcher(text).matches();
    }

    public static boolean isDigest(String text) {
        return DIGEST.matcher(text).matches();
    }

    /** The name of the RegistryImage for a tag or a digest. Those have characters that the names of objects cannot have. */
    public static String objectName(String repository, String reference) {
        String whole = repository + ':' + reference;
        String readable = whole.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
        String hash =
                UUID.nameUUIDFromBytes(whole.getBytes(StandardCharsets.UTF_8)).toString();
        return readable.substring(0, Math.min(readable.length(), READABLE_LENGTH))
                + hash.substring(hash.lastIndexOf('-'));
    }
}
