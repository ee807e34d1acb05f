package dev.troupe.service.gateway.plan;

import dev.troupe.service.ingress.plan.ServiceBackendRef;
import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What happens to the requests that a rule matches.
 *
 * @param targets none if all requests fail, unless a filter redirects them
 * @param timeout for the whole exchange; zero for no limit, null if the rule has no timeouts
 */
public record Rule(
        List<RouteFilter> filters,
        List<Target> targets,
        @Nullable Duration timeout,
        boolean grpc) {

    /** @param service null if the reference is invalid: its share of the requests fails */
    public record Target(@Nullable ServiceBackendRef service, int weight, List<RouteFilter> filters) {}

    /**
     * A target, by weight; null if there is none.
     *
     * @param random returns a number from 0 to below its argument
     */
    public @Nullable Target choose(IntUnaryOperator random) {
        int sum = 0;
        for (Target target : targets) {
            sum += target.weight();
        }
        int left = sum <= 0 ? 0 : random.applyAsInt(sum);
        for (Target target : targets) {
            left -= target.weight();
            if (left < 0) {
                return target;
            }
        }
        return null;
    }
}
