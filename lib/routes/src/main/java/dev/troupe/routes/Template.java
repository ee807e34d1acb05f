package dev.troupe.routes;

import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text with nginx's variables, such as {@code https://$host$request_uri}.
 *
 * @param spaces whether it may have some, as the value of a header may
 */
public record Template(String text, boolean spaces) {
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\d|\\w+))");
    private static final Pattern KNOWN =
            Pattern.compile("[1-9]|scheme|pass_access_scheme|host|best_http_host|uri|args|is_args"
                    + "|query_string|(escaped_)?request_uri|request_method|(binary_)?remote_addr|req_id|namespace|service_name"
                    + "|server_(name|port|protocol)|pass_(server_)?port|https|document_uri|request_id|ingress_name|service_port"
                    + "|the_real_ip|proxy_add_x_forwarded_for|(http|cookie|arg)_\\w+");
    private static final int MAX_VARIABLES = 16;

    /** @throws IllegalArgumentException if it has an unknown variable, or cannot stand in a header */
    public Template {
        if (!text.chars().allMatch(each -> (each > ' ' && each <= '~') || (spaces && each == ' '))) {
            throw new IllegalArgumentException("it has spaces or characters that must be percent-encoded");
        }
        int count = 0;
        for (Matcher found = VARIABLE.matcher(text); found.find(); ) {
            if (!KNOWN.matcher(name(found)).matches()) {
                throw new IllegalArgumentException("the variable " + found.group() + " is unknown");
            }
            if (++count > MAX_VARIABLES) {
                throw new IllegalArgumentException("it has more than " + MAX_VARIABLES + " variables");
            }
        }
    }

    /** One without spaces, such as a URL. */
    public Template(String text) {
        this(text, false);
    }

    private static String name(MatchResult found) {
        return found.group(1) == null ? found.group(2) : found.group(1);
    }

    /** @param values returns the value for the name of a variable, which comes without the dollar sign */
    public String expand(UnaryOperator<String> values) {
        return VARIABLE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(values.apply(name(found))));
    }
}
