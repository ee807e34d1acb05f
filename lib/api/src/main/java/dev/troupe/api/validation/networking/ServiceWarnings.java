package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Warnings about Services. */
public final class ServiceWarnings {
    public static final KindWarnings SERVICE = KindWarnings.ofContent(ServiceWarnings::check);

    private static final String HINTS = "service.kubernetes.io/topology-aware-hints";
    private static final String EXTERNAL_NAME = "ExternalName";

    private ServiceWarnings() {}

    public static void check(JsonNode service, List<String> warnings) {
        JsonNode spec = Fields.object(service, "spec");
        if (Fields.object(Fields.object(service, "metadata"), "annotations").has(HINTS)) {
            warnings.add(
                    "annotation " + HINTS + " is deprecated, please use service.kubernetes.io/topology-mode instead");
        }
        String type = Fields.text(spec, "type");
        boolean headless =
                type.equals("ClusterIP") && Fields.text(spec, "clusterIP").equals("None");
        boolean external = !Fields.list(spec, "externalIPs").isEmpty();
        if (headless) {
            headless(spec, external, warnings);
        } else {
            AddressWarnings.addresses(spec, "clusterIPs", Path.SPEC, warnings);
        }
        AddressWarnings.addresses(spec, "externalIPs", Path.SPEC, warnings);
        if (external && !headless && !type.equals(EXTERNAL_NAME)) {
            warnings.add("spec.externalIPs is deprecated and may no longer be implemented in some clusters");
        }
        AddressWarnings.address(Fields.text(spec, "loadBalancerIP"), Path.SPEC.child("loadBalancerIP"), warnings);
        int i = 0;
        for (JsonNode range : Fields.list(spec, "loadBalancerSourceRanges")) {
            Path at = Path.SPEC.child("loadBalancerSourceRanges").index(i++);
            AddressWarnings.network(Fields.text(range), at, warnings);
        }
        if (external && type.equals(EXTERNAL_NAME)) {
            warnings.add("spec.externalIPs is ignored when spec.type is \"ExternalName\"");
        }
        if (!type.equals(EXTERNAL_NAME) && !Fields.text(spec, "externalName").isEmpty()) {
            warnings.add("spec.externalName is ignored when spec.type is not \"ExternalName\"");
        }
        if (Fields.text(spec, "trafficDistribution").equals("PreferClose")) {
            warnings.add("spec.trafficDistribution: \"PreferClose\" is deprecated; use \"PreferSameZone\"");
        }
    }

    private static void headless(JsonNode spec, boolean external, List<String> warnings) {
        if (!Fields.text(spec, "loadBalancerIP").isEmpty()) {
            warnings.add("spec.loadBalancerIP is ignored for headless services");
        }
        if (external) {
            warnings.add("spec.externalIPs is ignored for headless services");
        }
        if (!Fields.text(spec, "sessionAffinity").equals("None")) {
            warnings.add("spec.SessionAffinity is ignored for headless services");
        }
    }
}
