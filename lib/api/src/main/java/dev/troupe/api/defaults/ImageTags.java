package dev.troupe.api.defaults;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the names of images as container runtimes do: {@code [HOST[:PORT]/]PATH[:TAG][@DIGEST]}. */
final class ImageTags {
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

    private ImageTags() {}

    /** Whether the tag is {@code latest}, explicitly or by default. An invalid name has no tag. */
    static boolean isLatest(String image) {
        boolean hasOtherTag = image.lastIndexOf(':') > image.lastIndexOf('/') && !image.contains(":latest");
        if (hasOtherTag
                || image.length() > MAX_LENGTH
                || IMAGE_ID.matcher(image).matches()) {
            return false;
        }
        Matcher name = NAME.matcher(image);
        if (!name.matches() || name.group("path").length() > MAX_PATH_LENGTH) {
            return false;
        }
        String tag = name.group("tag");
        return tag == null ? name.group("digest") == null : tag.equals("latest");
    }
}
