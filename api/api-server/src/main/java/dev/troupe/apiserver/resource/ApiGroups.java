package dev.troupe.apiserver.resource;

import java.util.List;
import java.util.Map;

/**
 * The groups and versions that a Kubernetes API server serves by default, in the order of its list: clients search for
 * a kind of several groups in that order. Versions are in order of preference.
 */
final class ApiGroups {
    private static final Map<String, List<String>> VERSIONS = Map.of("autoscaling", List.of("v2", "v1"));

    /** All groups except the core group. */
    static final List<String> NAMES = List.of(
            "apiregistration.k8s.io",
            "apps",
            "events.k8s.io",
            "authentication.k8s.io",
            "authorization.k8s.io",
            "autoscaling",
            "batch",
            "certificates.k8s.io",
            "networking.k8s.io",
            "policy",
            "rbac.authorization.k8s.io",
            "storage.k8s.io",
            "admissionregistration.k8s.io",
            "apiextensions.k8s.io",
            "scheduling.k8s.io",
            "coordination.k8s.io",
            "node.k8s.io",
            "discovery.k8s.io",
            "resource.k8s.io",
            "flowcontrol.apiserver.k8s.io",
            "storagemigration.k8s.io");

    private ApiGroups() {}

    /** The versions of a group, including the core group. */
    static List<String> versions(String group) {
        return VERSIONS.getOrDefault(group, List.of("v1"));
    }
}
