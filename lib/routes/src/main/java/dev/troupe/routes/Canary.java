package dev.troupe.routes;

import com.google.re2j.Pattern;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Sends some requests of a rule to the Service of another route. */
public record Canary(RouteName route, ServiceBackendRef service, Condition condition) implements RouteFilter {
    /**
     * The header decides first, then the cookie, then chance. Empty texts are not used.
     *
     * @param value the header's value that selects the canary. Without it and the pattern, the header must say
     *     {@code always} or {@code never}
     */
    public record Condition(
            String header, String value, @Nullable Pattern pattern, String cookie, int weight, int total) {
        /** @param random returns a number from 0 to below its argument */
        public boolean holds(RouteRequest request, IntUnaryOperator random) {
            String order = null;
            if (!header.isEmpty() && request.header(header) instanceof String sent) {
                if (!value.isEmpty()) {
                    order = value.equals(sent) ? "always" : null;
                } else if (pattern != null) {
                    order = request.budget().matcher(pattern, sent).find() ? "always" : null;
                } else {
                    order = sent;
                }
            }
            if (!"always".equals(order) && !"never".equals(order) && !cookie.isEmpty()) {
                order = request.cookie(cookie);
            }
            return "always".equals(order) || (!"never".equals(order) && random.applyAsInt(total) < weight);
        }
    }
}
