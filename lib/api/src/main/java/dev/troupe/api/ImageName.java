package dev.troupe.api;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the names of images, {@code [HOST[:PORT]/]PATH[:TAG][@DIGEST]}, as docker and Kubernetes do:
 * {@code busybox} is {@code
 * docker.io/library/busybox:latest}.
 */
public final class ImageName {
    private static final String DEFAULT_DOMAIN = "docker.io";
    private static final String OLD_DOMAIN = "index.docker.io";
    private static final String OFFICIAL = "library/";

    private static final int MAX_PATH_LENGTH = 255;
    /** No valid name is longer, and the pattern needs stack for each part. */
    private static final int MAX_LENGTH = 1000;

    private static final String LABEL = "[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?";
    private static final String HOST = "(?:" + LABEL + "(?:\\." + LABEL + ")*+|\\[[a-fA-F0-9:]++])(?::\\d++)?";
    private static final String PART = "[a-z0-9]++(?:(?:__|[._]|-++)[a-z0-9]++)*+";
    private static final Pattern NAME = Pattern.compile("(?:" + HOST + "/)?(?<path>" + PART + "(?:/" + PART + ")*+)"
            + "(?::(?<tag>\\w[\\w.-]{0,127}))?"
            + "(?<digest>@(?:sha256:[a-f0-9]{64}|sha384:[a-f0-9]{96}|sha512:[a-f0-9]{128}))?");
    private static final Pattern IMAGE_ID = Pattern.compile("[a-f0-9]{64}");

    private ImageName() {}

    /** The full form of {@code name}, with domain and with a tag or a digest. */
    public static String full(String name) {
        if (name.isBlank() || name.contains(" ")) {
            throw new IllegalArgumentException("not the name of an image: \"" + name + "\"");
        }
        return withTag(locate(name));
    }

    /** The name under which the runtime keeps a pulled image: the {@link #full} form, but no tag before a digest. */
    public static String stored(String name) {
        return full(name).replaceFirst(":[^:/@]*@", "@");
    }

    /** The ways to write {@code name} that have the same {@link #full} form. */
    public static List<String> spellings(String name) {
        String full = full(name);
        String rest = full.replaceFirst("^docker\\.io/", "");
        return Stream.of(rest, rest.replaceFirst('^' + OFFICIAL, ""))
                .flatMap(path -> Stream.of(path, DEFAULT_DOMAIN + '/' + path, OLD_DOMAIN + '/' + path))
                .flatMap(tagged -> Stream.of(tagged, tagged.replaceFirst(":latest$", "")))
                .filter(spelling -> full(spelling).equals(full))
                .distinct()
                .toList();
    }

    /** {@code name} with its domain. */
    public static String locate(String name) {
        int slash = name.indexOf('/');
        String first = slash < 0 ? "" : name.substring(0, slash);
        boolean isDomain = first.contains(".")
                || first.contains(":")
                || first.equals("localhost")
                || !first.equals(first.toLowerCase(Locale.ROOT));
        if (!isDomain) {
            return DEFAULT_DOMAIN + "/" + (slash < 0 ? OFFICIAL : "") + name;
        }
        String rest = name.substring(slash + 1);
        boolean docker = first.equals(DEFAULT_DOMAIN) || first.equals(OLD_DOMAIN);
        return docker ? DEFAULT_DOMAIN + "/" + (rest.contains("/") ? "" : OFFICIAL) + rest : name;
    }

    /** The name with {@code :latest} if it has neither tag nor digest. */
    public static String withTag(String name) {
        return untagged(name).equals(name) ? name + ":latest" : name;
    }

    /** The {@link #full} name without tag and digest. */
    public static String repository(String name) {
        return untagged(full(name));
    }

    private static String untagged(String name) {
        String tagged = name.contains("@") ? name.substring(0, name.indexOf('@')) : name;
        int colon = tagged.lastIndexOf(':');
        return colon > tagged.lastIndexOf('/') ? tagged.substring(0, colon) : tagged;
    }

    /** The pull policy of a container that names none. An invalid name has no tag, so it is not the latest. */
    public static String defaultPullPolicy(String name) {
        Matcher parts =
                withTag(name).contains(":latest") && !IMAGE_ID.matcher(name).matches() ? parse(withTag(name)) : null;
        return parts != null && "latest".equals(parts.group("tag")) ? "Always" : "IfNotPresent";
    }

    /** Why this is not a valid name, in a kubelet's words; null if it is valid. */
    public static @Nullable String fault(String name) {
        if (parse(name) != null) {
            return null;
        }
        String path = untagged(name);
        String why = !path.equals(path.toLowerCase(Locale.ROOT)) && parse(name.toLowerCase(Locale.ROOT)) != null
                ? ": repository name (" + (path.contains("/") ? "" : OFFICIAL) + path + ") must be lowercase"
                : "";
        return "Failed to apply default image tag \"" + name + "\": couldn't parse image name \"" + name
                + "\": invalid reference format" + why;
    }

    private static @Nullable Matcher parse(String name) {
        Matcher parts = NAME.matcher(name);
        return name.length() <= MAX_LENGTH
                        && parts.matches()
                        && parts.group("path").length() <= MAX_PATH_LENGTH
                ? parts
                : null;
    }
}
