package dev.troupe.expression.format;

import java.util.regex.Pattern;

/** Names of hosts, and mail addresses. */
final class HostFormats {
    private static final int MAX_HOST = 255;
    private static final int MAX_LABEL = 63;
    private static final Pattern ATOMS =
            Pattern.compile("[^\\s()<>\\[\\]:;@\\\\,.\"]++(?:\\.[^\\s()<>\\[\\]:;@\\\\,.\"]++)*+");
    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\\n\r]|\\\\[^\n\r])*+\"");
    private static final Pattern LITERAL = Pattern.compile("\\[[0-9a-zA-Z:.]+]");

    private HostFormats() {}

    /**
     * Whether the text is a host name by Kubernetes' rule: a word with at most one dash, or labels that end with a
     * domain of letters. Letters and symbols of all languages are good.
     */
    static boolean isHostname(String text) {
        if (text.length() > MAX_HOST || text.isEmpty()) {
            return false;
        }
        String[] labels = text.split("\\.", -1);
        if (labels.length == 1) {
            int dash = text.indexOf('-', 1);
            return text.length() <= MAX_LABEL
                    && dash == text.lastIndexOf('-')
                    && (dash < 0 || dash == 1)
                    && isWord(text.replace("-", ""));
        }
        for (int i = 0; i < labels.length - 1; i++) {
            String label = labels[i];
            if (label.length() > MAX_LABEL
                    || label.startsWith("-")
                    || label.endsWith("-")
                    || !isWord(label.replace("-", ""))) {
                return false;
            }
        }
        String domain = labels[labels.length - 1];
        return domain.length() > 1
                && domain.length() <= MAX_LABEL
                && domain.codePoints().allMatch(Character::isLetter);
    }

    private static boolean isWord(String text) {
        return !text.isEmpty()
                && text.codePoints().allMatch(c -> c >= '0' && c <= '9' || Character.isLetter(c) || isSymbol(c));
    }

    private static boolean isSymbol(int codePoint) {
        int type = Character.getType(codePoint);
        return type == Character.MATH_SYMBOL
                || type == Character.CURRENCY_SYMBOL
                || type == Character.MODIFIER_SYMBOL
                || type == Character.OTHER_SYMBOL;
    }

    /** Whether the text is a mail address, with or without a name as in {@code Ann <ann@example.com>}. */
    static boolean isEmail(String text) {
        String address = text.strip();
        int start = address.lastIndexOf('<');
        if (start >= 0 && address.endsWith(">")) {
            address = address.substring(start + 1, address.length() - 1);
        }
        int at = address.lastIndexOf('@');
        if (at <= 0) {
            return false;
        }
        String user = address.substring(0, at);
        String host = address.substring(at + 1);
        return (ATOMS.matcher(user).matches() || QUOTED.matcher(user).matches())
                && (ATOMS.matcher(host).matches() || LITERAL.matcher(host).matches());
    }
}
