package dev.troupe.dns.plan;

/**
 * Something to tell the author of a configuration.
 *
 * @param line counted from 1
 */
public record Remark(Source source, int line, String text) {
    private static final int MAX_CHARACTERS = 300;

    /** A key of a ConfigMap in kube-system. */
    public record Source(String configMap, String key) {}

    /** The text may quote anything. */
    public Remark {
        text = text.substring(0, Math.min(text.length(), MAX_CHARACTERS)).replaceAll("\\p{Cntrl}", " ");
    }

    @Override
    public String toString() {
        return "ConfigMap " + source.configMap() + ", key " + source.key() + ", line " + line + ": " + text;
    }
}
