package dev.troupe.cli.chaos;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.apicommands.chaos.Damage;
import dev.troupe.cli.local.LocalCluster;
import dev.troupe.cli.local.RootlessCluster;
import java.util.function.Consumer;

/** Breaks and repairs the hosts of a local cluster. Both methods throw unchecked exceptions with the cause. */
interface HostDamage {
    static HostDamage in(ClusterDirectory directory, Consumer<String> say) {
        return directory.isRootless()
                ? new WorkerDamage(new RootlessCluster(directory, say))
                : new ClusterDamage(new LocalCluster(directory, say));
    }

    void inflict(Damage damage);

    void repair(Damage damage);
}
