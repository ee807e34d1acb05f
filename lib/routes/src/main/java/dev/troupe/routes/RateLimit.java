package dev.troupe.routes;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import java.util.List;

/**
 * What one client may ask of one route on one node. 0 means no limit.
 *
 * @param burst how many seconds' or minutes' worth of requests may come at once
 * @param concurrent requests in progress
 */
public record RateLimit(int perSecond, int perMinute, int burst, int concurrent, List<IpNetwork> exempt)
        implements RouteFilter {
    public boolean exempts(IpAddress client) {
        return Access.within(exempt, client);
    }
}
