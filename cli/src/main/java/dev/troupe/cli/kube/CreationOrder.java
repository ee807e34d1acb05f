package dev.troupe.cli.kube;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.apicommands.manifest.Manifest;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The order in which objects are created, whatever their order in the file: what others need comes first, by the
 * {@code creationRank} of its kind, then workloads. Kinds without a rank come last, such as Ingresses, and so do those that
 * the file itself defines.
 */
public final class CreationOrder implements Comparator<Manifest> {
    public static final Comparator<Manifest> INSTANCE = new CreationOrder();

    private static final int WORKLOADS = Integer.MAX_VALUE - 1;
    private static final int OTHERS = Integer.MAX_VALUE;

    private static final Map<String, Integer> RANKS = Kinds.builtIn().all().stream()
            .filter(kind -> kind.creationRank() > 0)
            .collect(Collectors.toMap(KindDefinition::kind, KindDefinition::creationRank));

    private CreationOrder() {}

    @Override
    public int compare(Manifest one, Manifest other) {
        return Integer.compare(rank(one), rank(other));
    }

    private static int rank(Manifest manifest) {
        return Workload.isWorkload(manifest) ? WORKLOADS : RANKS.getOrDefault(manifest.kind(), OTHERS);
    }
}
