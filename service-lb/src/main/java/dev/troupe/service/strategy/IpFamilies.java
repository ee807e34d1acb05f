package dev.troupe.service.strategy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides the IP families of a Service from its spec, its stored spec and the cluster's families. A headless Service without
 * a selector is only a name for endpoints that others provide, so it has both families by default, in any cluster.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/services-networking/dual-stack/#services">Dual-stack Services</a>
 */
final class IpFamilies {
    private static final String ADDRESSES = "clusterIPs";
    private static final String FAMILIES = "ipFamilies";
    private static final String POLICY = "ipFamilyPolicy";
    private static final String SINGLE = "SingleStack";
    private static final String PREFER = "PreferDualStack";
    private static final String REQUIRE = "RequireDualStack";

    private final List<String> cluster;
    private final JsonNode before;
    private final ObjectNode spec;
    private final Errors errors = new Errors();

    private IpFamilies(List<IpFamily> cluster, JsonNode before, ObjectNode spec) {
        this.cluster = cluster.stream().map(IpFamily::apiName).toList();
        this.before = before;
        this.spec = spec;
    }

    /**
     * Fills in the policy and the families, and removes the second address of a Service that becomes SingleStack.
     *
     * @param cluster its families, the primary one first
     * @param before the stored spec, a missing node for a new Service
     * @return why the spec is refused. A second call for the same spec returns the same
     */
    static List<FieldError> complete(List<IpFamily> cluster, JsonNode before, ObjectNode spec) {
        IpFamilies families = new IpFamilies(cluster, before, spec);
        if (!type(spec).equals("ExternalName") && !families.isSettled()) {
            families.complete();
        }
        return families.errors.toList();
    }

    /** A Service that prefers both families does not change just because the cluster has gained one. */
    private boolean isSettled() {
        boolean same = before.has(FAMILIES)
                && type(before).equals(type(spec))
                && Stream.of(POLICY, ADDRESSES, FAMILIES).allMatch(this::isUnchanged);
        return same && (policy().equals(PREFER) || isOnlyName(before) == isOnlyName(spec));
    }

    private void complete() {
        if (policy().isEmpty()) {
            spec.put(POLICY, before.path(POLICY).asText(isOnlyName(spec) ? REQUIRE : SINGLE));
        }
        if (policy().equals(SINGLE)) {
            keepOne(ADDRESSES, "cluster IPs");
            keepOne(FAMILIES, "IP families");
        } else {
            keepBoth(ADDRESSES, "cluster IP");
            if (mayHaveBoth()) {
                keepBoth(FAMILIES, "IP family");
            }
        }
        takeFamiliesFromAddresses();
        if (errors.size() == 0 && !isOnlyName(spec)) {
            requireConfigured();
        }
        if (errors.size() > 0) {
            return;
        }
        if (families().isEmpty()) {
            addFamily(cluster.getFirst());
        }
        if (!policy().equals(SINGLE) && families().size() == 1 && mayHaveBoth()) {
            addFamily(families().getFirst().equals("IPv4") ? "IPv6" : "IPv4");
        }
    }

    /** A client that only changes the policy to SingleStack gives up the second value too. */
    private void keepOne(String field, String what) {
        if (spec.path(field) instanceof ArrayNode values && values.size() > 1) {
            if (isUnchanged(field)) {
                spec.putArray(field).add(values.get(0));
            } else {
                refusePolicy(
                        "must be 'RequireDualStack' or 'PreferDualStack' when multiple " + what + " are specified");
            }
        }
    }

    private void keepBoth(String field, String what) {
        if (!spec.path(field).isEmpty()
                && spec.path(field).size() < before.path(field).size()) {
            refusePolicy("must be 'SingleStack' to release the secondary " + what);
        }
    }

    private void takeFamiliesFromAddresses() {
        JsonNode addresses = spec.path(ADDRESSES);
        for (int i = families().size(); i < addresses.size() && errors.size() == 0; i++) {
            String family = IpAddress.read(addresses.get(i).asText())
                    .map(address -> IpFamily.of(address).apiName())
                    .orElse("");
            if (family.isEmpty() || families().contains(family)) {
                return; // headless, or refused by the general validation
            }
            if (cluster.contains(family)) {
                addFamily(family);
            } else {
                errors.invalid(
                        Path.SPEC.child(ADDRESSES).index(i), addresses, family + " is not configured on this cluster");
            }
        }
    }

    private void requireConfigured() {
        if (policy().equals(REQUIRE) && cluster.size() == 1) {
            refusePolicy("this cluster is not configured for dual-stack services");
        }
        List<String> families = families();
        for (int i = 0; i < families.size(); i++) {
            if (!cluster.contains(families.get(i))) {
                errors.invalid(Path.SPEC.child(FAMILIES).index(i), families.get(i), "not configured on this cluster");
            }
        }
    }

    private void refusePolicy(String why) {
        errors.invalid(Path.SPEC.child(POLICY), policy(), why);
    }

    private void addFamily(String family) {
        List<String> present = families();
        ArrayNode all = spec.putArray(FAMILIES);
        present.forEach(all::add);
        all.add(family);
    }

    private boolean mayHaveBoth() {
        return cluster.size() > 1 || isOnlyName(spec);
    }

    private boolean isUnchanged(String field) {
        return spec.path(field).equals(before.path(field));
    }

    private List<String> families() {
        return Json.texts(spec.path(FAMILIES));
    }

    private String policy() {
        return Json.text(spec, POLICY);
    }

    /** The defaults have not been applied yet. */
    private static String type(JsonNode spec) {
        String type = Json.text(spec, "type");
        return type.isEmpty() ? "ClusterIP" : type;
    }

    private static boolean isOnlyName(JsonNode spec) {
        return Json.text(spec, "clusterIP").equals("None")
                && spec.path("selector").isEmpty();
    }
}
