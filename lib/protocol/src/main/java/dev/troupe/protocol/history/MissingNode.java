package dev.troupe.protocol.history;

import java.util.regex.Pattern;

/** The sentences with which a recording says that a node did not answer. Earlier releases have written the same ones. */
public final class MissingNode {
    private static final Pattern SENTENCE =
            Pattern.compile("The (logs on node \\S+ are|usage on node \\S+ is) missing: ");

    private MissingNode() {}

    public static String logs(String node, String reason) {
        return "The logs on node " + node + " are missing: " + reason + '.';
    }

    public static String usage(String node, String reason) {
        return "The usage on node " + node + " is missing: " + reason + '.';
    }

    public static boolean isNamedIn(String sentence) {
        return SENTENCE.matcher(sentence).lookingAt();
    }
}
