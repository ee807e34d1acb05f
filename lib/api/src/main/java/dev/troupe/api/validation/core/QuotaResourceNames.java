package dev.troupe.api.validation.core;

import dev.troupe.api.Resources;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.ResourceQuantities;
import java.util.HashSet;
import java.util.Set;

/** The names of resources that LimitRanges and ResourceQuotas may contain. */
final class QuotaResourceNames {
    private static final Set<String> OBJECTS = Set.of(
            Resources.PODS,
            Resources.RESOURCE_QUOTAS,
            Resources.SERVICES,
            Resources.REPLICATION_CONTROLLERS,
            Resources.SECRETS,
            Resources.CONFIG_MAPS,
            Resources.PERSISTENT_VOLUME_CLAIMS,
            "services.nodeports",
            "services.loadbalancers");
    private static final Set<String> QUOTA = union(
            OBJECTS,
            Set.of(
                    "cpu",
                    "memory",
                    "ephemeral-storage",
                    "requests.cpu",
                    "requests.memory",
                    "requests.storage",
                    "requests.ephemeral-storage",
                    "limits.cpu",
                    "limits.memory",
                    "limits.ephemeral-storage"));

    private QuotaResourceNames() {}

    /** Whether the name needs no prefix in a quota. */
    static boolean isQuota(String name) {
        return QUOTA.contains(name) || name.startsWith("hugepages-") || name.startsWith("requests.hugepages-");
    }

    /** Whether amounts must be whole numbers. */
    static boolean isWhole(String name) {
        return OBJECTS.contains(name) || ResourceQuantities.isExtended(name);
    }

    /** Checks the name of any resource. */
    static void check(String name, Path path, Errors errors) {
        int before = errors.size();
        errors.invalid(path, name, Names.qualified(name));
        if (errors.size() == before && name.indexOf('/') < 0 && !isQuota(name) && !name.equals("storage")) {
            errors.invalid(path, name, "must be a standard resource type or fully qualified");
        }
    }

    private static Set<String> union(Set<String> one, Set<String> other) {
        Set<String> all = new HashSet<>(one);
        all.addAll(other);
        return Set.copyOf(all);
    }
}
