package dev.troupe.httpserver;

/** Reads the field selector of a request before its kind is known. */
public final class DemandedField {
    private DemandedField() {}

    /** The value that the field selector requires for a field; empty if it requires none. */
    public static String of(Query query, String field) {
        String selector = query.text("fieldSelector");
        if (selector.indexOf('\\') >= 0) {
            return ""; // the value may contain a comma
        }
        for (String term : selector.split(",", -1)) {
            for (String operator : new String[] {"==", "="}) {
                if (term.startsWith(field + operator)) {
                    return term.substring(field.length() + operator.length());
                }
            }
        }
        return "";
    }
}
