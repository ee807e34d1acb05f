package dev.troupe.routes;

/**
 * The rule that a request has matched.
 *
 * @param prefix the part of the path that has matched, without a last slash. It is empty if no filter needs it
 */
public record Found(Rule rule, String prefix, RouteName route) {
    /** Returns whether both treat a request alike, whichever routes they belong to. */
    public boolean isLike(Found other) {
        return rule.equals(other.rule) && prefix.equals(other.prefix);
    }
}
