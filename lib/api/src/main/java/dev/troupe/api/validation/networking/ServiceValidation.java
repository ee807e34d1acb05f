package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.OldAnnotations;
import dev.troupe.api.validation.common.Addresses;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates Services. Their strategy checks which IP families the cluster has, and whether addresses and ports are free. */
public final class ServiceValidation implements KindValidation {
    private static final List<String> TYPES = List.of("ClusterIP", "ExternalName", "LoadBalancer", "NodePort");
    private static final List<String> PROTOCOLS = List.of("SCTP", "TCP", "UDP");
    private static final List<String> POLICIES = List.of("Cluster", "Local");
    private static final List<String> DISTRIBUTIONS = List.of("PreferClose", "PreferSameNode", "PreferSameZone");
    private static final long MAX_PORT = 65_535;
    private static final long MAX_AFFINITY_SECONDS = 86_400;
    private static final String NONE = "None";

    @Override
    public NameRule names() {
        return NameRule.DNS_LABEL;
    }

    @Override
    public void content(ObjectNode service, Errors errors) {
        JsonNode spec = Fields.object(service, "spec");
        String type = Fields.text(spec, "type");
        if (!TYPES.contains(type)) {
            errors.notSupported(Path.SPEC.child("type"), type, TYPES);
        }
        boolean headless = Fields.text(spec, "clusterIP").equals(NONE);
        boolean externalName = type.equals("ExternalName");
        if (Fields.list(spec, "ports").isEmpty() && !headless && !externalName) {
            errors.required(Path.SPEC.child("ports"), "");
        }
        if (externalName) {
            externalName(spec, errors);
        }
        ports(spec, type, errors);
        LabelRules.labels(spec, "selector", Path.SPEC.child("selector"), errors);
        affinity(spec, errors);
        if (headless && (type.equals("NodePort") || type.equals("LoadBalancer"))) {
            errors.invalid(
                    Path.SPEC.child("clusterIPs").index(0), NONE, "may not be set to 'None' for " + type + " services");
        }
        policies(spec, type, errors);
        outside(spec, type, errors);
    }

    private static void annotatedSources(ObjectNode service, Errors errors) {
        if (OldAnnotations.find(service, OldAnnotations.SOURCE_RANGES) == null
                || !service.at("/spec/loadBalancerSourceRanges").isEmpty()) {
            return;
        }
        Path path = Path.METADATA.child("annotations").key(OldAnnotations.SOURCE_RANGES);
        if (!service.at("/spec/type").asText().equals("LoadBalancer")) {
            errors.forbidden(path, "may only be used when `type` is 'LoadBalancer'");
        }
        OldAnnotations.sourceRanges(service).forEach(range -> Addresses.cidr(range, path, errors));
    }

    /** External addresses of the Service, and the clients that may use them. */
    private static void outside(JsonNode spec, String type, Errors errors) {
        JsonNode addresses = Fields.list(spec, "externalIPs");
        for (int i = 0; i < addresses.size(); i++) {
            Path path = Path.SPEC.child("externalIPs").index(i);
            String address = Fields.text(addresses.get(i));
            Addresses.ip(address, path, errors);
            EndpointsValidation.special(address, path, errors);
        }
        String wanted = Fields.text(spec, "loadBalancerIP");
        if (!wanted.isEmpty()) {
            Addresses.ip(wanted, Path.SPEC.child("loadBalancerIP"), errors);
        }
        boolean balanced = type.equals("LoadBalancer");
        JsonNode ranges = Fields.list(spec, "loadBalancerSourceRanges");
        if (!ranges.isEmpty() && !balanced) {
            errors.forbidden(
                    Path.SPEC.child("loadBalancerSourceRanges"), "may only be used when `type` is 'LoadBalancer'");
        }
        for (int i = 0; i < ranges.size(); i++) {
            String range = Fields.text(ranges.get(i)).strip();
            Addresses.cidr(range, Path.SPEC.child("loadBalancerSourceRanges").index(i), errors);
        }
        if (!Fields.text(spec, "loadBalancerClass").isEmpty() && !balanced) {
            errors.forbidden(Path.SPEC.child("loadBalancerClass"), "may only be used when `type` is 'LoadBalancer'");
        }
        if (Fields.has(spec, "allocateLoadBalancerNodePorts") && !balanced) {
            errors.forbidden(
                    Path.SPEC.child("allocateLoadBalancerNodePorts"), "may only be used when `type` is 'LoadBalancer'");
        }
        long health = Fields.number(spec, "healthCheckNodePort");
        boolean local = Fields.text(spec, "externalTrafficPolicy").equals("Local");
        if (health != 0 && !(balanced && local)) {
            errors.invalid(
                    Path.SPEC.child("healthCheckNodePort"),
                    health,
                    "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'");
        }
    }

    private static void externalName(JsonNode spec, Errors errors) {
        String name = Fields.text(spec, "externalName");
        Path path = Path.SPEC.child("externalName");
        if (name.isEmpty()) {
            errors.required(path, "");
        } else {
            errors.invalid(
                    path, name, Names.dnsSubdomain(name.endsWith(".") ? name.substring(0, name.length() - 1) : name));
        }
    }

    private static void ports(JsonNode spec, String type, Errors errors) {
        JsonNode ports = Fields.list(spec, "ports");
        Set<String> names = new HashSet<>();
        Set<String> seen = new HashSet<>();
        Set<String> nodePorts = new HashSet<>();
        for (int i = 0; i < ports.size(); i++) {
            JsonNode port = ports.get(i);
            Path path = Path.SPEC.child("ports").index(i);
            String name = Fields.text(port, "name");
            if (name.isEmpty()) {
                if (ports.size() > 1) {
                    errors.required(path.child("name"), "");
                }
            } else {
                errors.invalid(path.child("name"), name, Names.dnsLabel(name));
                if (!names.add(name)) {
                    errors.duplicate(path.child("name"), name);
                }
            }
            port(port, path, errors);
            String protocol = Fields.text(port, "protocol");
            if (!seen.add(protocol + Fields.number(port, "port"))) {
                errors.duplicate(
                        path,
                        Json.object()
                                .put("port", Fields.number(port, "port"))
                                .put("protocol", protocol)
                                .put("targetPort", 0),
                        "");
            }
            long nodePort = Fields.number(port, "nodePort");
            if (nodePort != 0 && (type.equals("ClusterIP") || type.equals("ExternalName"))) {
                errors.forbidden(path.child("nodePort"), "may not be used when `type` is '" + type + "'");
            } else if (nodePort != 0 && !nodePorts.add(protocol + nodePort)) {
                errors.duplicate(path.child("nodePort"), Long.toString(nodePort));
            }
        }
    }

    private static void port(JsonNode port, Path path, Errors errors) {
        errors.inRange(path.child("port"), Fields.number(port, "port"), 1, MAX_PORT);
        String protocol = Fields.text(port, "protocol");
        if (protocol.isEmpty()) {
            errors.required(path.child("protocol"), "");
        } else if (!PROTOCOLS.contains(protocol)) {
            errors.notSupported(path.child("protocol"), protocol, PROTOCOLS);
        }
        if (Fields.has(port, "appProtocol")) {
            String appProtocol = Fields.text(port, "appProtocol");
            errors.invalid(path.child("appProtocol"), appProtocol, Names.qualified(appProtocol));
        }
        JsonNode target = port.path("targetPort");
        if (target.isTextual()) {
            errors.invalid(path.child("targetPort"), target.asText(), Names.portName(target.asText()));
        } else {
            errors.inRange(path.child("targetPort"), target.asLong(0), 1, MAX_PORT);
        }
    }

    private static void affinity(JsonNode spec, Errors errors) {
        String affinity = Fields.text(spec, "sessionAffinity");
        Path path = Path.SPEC.child("sessionAffinity");
        if (affinity.isEmpty()) {
            errors.required(path, "");
        } else if (!affinity.equals("ClientIP") && !affinity.equals(NONE)) {
            errors.notSupported(path, affinity, List.of("ClientIP", NONE));
        }
        if (affinity.equals("ClientIP")) {
            long seconds = Fields.number(
                    Fields.object(Fields.object(spec, "sessionAffinityConfig"), "clientIP"), "timeoutSeconds");
            if (seconds <= 0 || seconds > MAX_AFFINITY_SECONDS) {
                errors.invalid(
                        Path.SPEC
                                .child("sessionAffinityConfig")
                                .child("clientIP")
                                .child("timeoutSeconds"),
                        seconds,
                        "must be greater than 0 and less than " + MAX_AFFINITY_SECONDS);
            }
        }
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        boolean balanced = Fields.text(Fields.object(next, "spec"), "type").equals("LoadBalancer");
        BalancerStatusRules.check(next, balanced, errors);
    }

    @Override
    public void create(ObjectNode object, Errors errors) {
        ClusterIpRules.create(Fields.object(object, "spec"), errors);
        annotatedSources(object, errors);
    }

    private static void policies(JsonNode spec, String type, Errors errors) {
        String internal = Fields.text(spec, "internalTrafficPolicy");
        if (!internal.isEmpty() && !POLICIES.contains(internal)) {
            errors.notSupported(Path.SPEC.child("internalTrafficPolicy"), internal, POLICIES);
        }
        String distribution = Fields.text(spec, "trafficDistribution");
        if (Fields.has(spec, "trafficDistribution") && !DISTRIBUTIONS.contains(distribution)) {
            errors.notSupported(Path.SPEC.child("trafficDistribution"), distribution, DISTRIBUTIONS);
        }
        String external = Fields.text(spec, "externalTrafficPolicy");
        Path path = Path.SPEC.child("externalTrafficPolicy");
        boolean accessible = type.equals("NodePort")
                || type.equals("LoadBalancer")
                || !Fields.list(spec, "externalIPs").isEmpty();
        if (!external.isEmpty() && !accessible) {
            errors.invalid(path, external, "may only be set for externally-accessible services");
        } else if (!external.isEmpty() && !POLICIES.contains(external)) {
            errors.notSupported(path, external, POLICIES);
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode before = Fields.object(old, "spec");
        JsonNode after = Fields.object(next, "spec");
        if (OldAnnotations.differs(old, next, OldAnnotations.SOURCE_RANGES)
                || !Fields.text(before, "type").equals(Fields.text(after, "type"))) {
            annotatedSources(next, errors);
        }
        ClusterIpRules.update(before, after, errors);
        boolean balanced = Fields.text(before, "type").equals("LoadBalancer")
                && Fields.text(after, "type").equals("LoadBalancer");
        String kept = Fields.text(before, "loadBalancerClass");
        if (balanced && !kept.equals(Fields.text(after, "loadBalancerClass"))) {
            errors.invalid(
                    Path.SPEC.child("loadBalancerClass"),
                    Fields.text(after, "loadBalancerClass"),
                    "may not change once set");
        }
    }
}
