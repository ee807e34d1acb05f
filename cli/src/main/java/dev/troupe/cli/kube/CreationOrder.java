package dev.troupe.cli.kube;

import java.util.Comparator;
import java.util.List;

/**
 * The order in which objects are created, whatever their order in the file: what others need comes first. Objects of
 * kinds that are not listed come last, such as Ingresses, and so do those of kinds that the file itself defines.
 */
final class CreationOrder implements Comparator<Manifest> {
    static final Comparator<Manifest> INSTANCE = new CreationOrder();

    private static final List<String> FIRST = List.of(
            "Namespace",
            "CustomResourceDefinition",
            "PriorityClass",
            "RuntimeClass",
            "IngressClass",
            "IPAddressPool",
            "StorageClass",
            "LimitRange",
            "ResourceQuota",
            "ServiceAccount",
            "ClusterRole",
            "Role",
            "ClusterRoleBinding",
            "RoleBinding",
            "ConfigMap",
            "Secret",
            "PersistentVolume",
            "PersistentVolumeClaim",
            "Service",
            "NetworkPolicy",
            "PodDisruptionBudget");

    private CreationOrder() {}

    @Override
    public int compare(Manifest one, Manifest other) {
        return Integer.compare(rank(one), rank(other));
    }

    private static int rank(Manifest manifest) {
        if (manifest.isWorkload()) {
            return FIRST.size();
        }
        int place = FIRST.indexOf(manifest.kind());
        return place < 0 ? FIRST.size() + 1 : place;
    }
}
