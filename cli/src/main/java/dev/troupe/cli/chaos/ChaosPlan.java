package dev.troupe.cli.chaos;

import java.net.URI;
import java.util.List;

/**
 * A plan of faults.
 *
 * @param nodes how many nodes may be broken at the same time
 * @param pods how many pods may be broken at the same time
 * @param urls what clients request meanwhile
 */
public record ChaosPlan(int nodes, int pods, List<URI> urls, List<PlannedFault> faults) {
    public ChaosPlan {
        urls = List.copyOf(urls);
        faults = List.copyOf(faults);
    }
}
