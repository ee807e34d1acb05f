package dev.troupe.routes;

import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What happens to the requests that a rule matches.
 *
 * @param targets where the requests go. If there is no target, all requests fail unless a filter redirects them
 * @param timeout the time limit of the whole exchange; zero for no limit, and null if the rule has no timeouts
 */
public record Rule(
        List<RouteFilter> filters,
        List<Target> targets,
        @Nullable Duration timeout,
        boolean grpc) {

    /** A rule that only applies its filters, or sends all requests to one Service. */
    public static Rule of(List<RouteFilter> filters, @Nullable ServiceBackendRef service) {
        return new Rule(filters, service == null ? List.of() : List.of(new Target(service, 1, List.of())), null, false);
    }

    /** Returns the same rule with a further filter at the end. */
    public Rule with(RouteFilter last) {
        return new Rule(Stream.concat(filters.stream(), Stream.of(last)).toList(), targets, timeout, grpc);
    }

    /** Whether it keeps some clients or all of them out. */
    public boolean isGuarded() {
        return filters.stream().anyMatch(filter -> filter instanceof Access || filter instanceof RouteFilter.Refuse);
    }

    /** The Services that it may contact. */
    public Stream<ServiceBackendRef> services() {
        return Stream.concat(
                targets.stream().flatMap(target -> Stream.ofNullable(target.service())),
                filters.stream()
                        .flatMap(filter ->
                                filter instanceof Access access && access.external() instanceof Access.External asked
                                        ? Stream.ofNullable(asked.service())
                                        : Stream.empty()));
    }

    /**
     * @param service the Service, or null if the reference is invalid, in which case its share of the requests fails
     */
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
