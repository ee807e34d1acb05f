package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Addresses;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the cluster IPs and IP families in a Service's spec, as far as that does not depend on the cluster. */
final class ClusterIpRules {
    private static final String CLUSTER_IP = "clusterIP";
    private static final String CLUSTER_IPS = "clusterIPs";
    private static final String FAMILIES = "ipFamilies";
    private static final String POLICY = "ipFamilyPolicy";
    private static final Path ADDRESSES_PATH = Path.SPEC.child(CLUSTER_IPS);
    private static final Path FAMILIES_PATH = Path.SPEC.child(FAMILIES);
    private static final List<String> FAMILY_NAMES = List.of("IPv4", "IPv6");
    private static final List<String> POLICIES = List.of("PreferDualStack", "RequireDualStack", "SingleStack");
    private static final String NONE = "None";
    private static final String ONCE = "may not change once set";

    private ClusterIpRules() {}

    static void create(JsonNode spec, Errors errors) {
        if (isExternalName(spec)) {
            Stream.of(CLUSTER_IPS, FAMILIES, POLICY)
                    .filter(field -> field.equals(POLICY)
                            ? !Fields.text(spec, field).isEmpty()
                            : !Fields.list(spec, field).isEmpty())
                    .forEach(field ->
                            errors.forbidden(Path.SPEC.child(field), "may not be set for ExternalName services"));
            return;
        }
        sameAddress(spec, errors);
        families(spec, errors);
        addresses(spec, errors);
    }

    /** Fields that stay as they are stored are accepted: earlier versions have checked less. */
    static void update(JsonNode before, JsonNode after, Errors errors) {
        if (Stream.of("type", CLUSTER_IP, CLUSTER_IPS, FAMILIES, POLICY)
                .allMatch(field -> before.path(field).equals(after.path(field)))) {
            return;
        }
        int earlier = errors.size();
        create(after, errors);
        if (errors.size() > earlier || isExternalName(before) || isExternalName(after)) {
            return;
        }
        JsonNode had = Fields.list(before, CLUSTER_IPS);
        JsonNode has = Fields.list(after, CLUSTER_IPS);
        for (int i = 0; i < Math.min(had.size(), has.size()); i++) {
            if (!had.get(i).equals(has.get(i))) {
                errors.invalid(ADDRESSES_PATH.index(i), has, ONCE);
            }
        }
        JsonNode primary = Fields.list(before, FAMILIES).path(0);
        JsonNode families = Fields.list(after, FAMILIES);
        boolean fixed = !isHeadless(before) && !isHeadless(after) && !primary.isMissingNode();
        if (fixed && !families.isEmpty() && !families.get(0).equals(primary)) {
            errors.invalid(FAMILIES_PATH.index(0), families, ONCE);
        }
    }

    private static void sameAddress(JsonNode spec, Errors errors) {
        JsonNode all = Fields.list(spec, CLUSTER_IPS);
        String first = Fields.text(spec, CLUSTER_IP);
        if (all.isEmpty()) {
            return;
        }
        if (first.isEmpty()) {
            errors.invalid(ADDRESSES_PATH, all, "must be empty when `clusterIP` is not specified");
        } else if (!Fields.text(all.get(0)).equals(first)) {
            errors.invalid(ADDRESSES_PATH, all, "first value must match `clusterIP`");
        }
    }

    private static void families(JsonNode spec, Errors errors) {
        List<String> families = Json.texts(Fields.list(spec, FAMILIES));
        for (int i = 0; i < families.size(); i++) {
            String family = families.get(i);
            if (!FAMILY_NAMES.contains(family)) {
                errors.notSupported(FAMILIES_PATH.index(i), family, FAMILY_NAMES);
            }
            if (families.indexOf(family) < i) {
                errors.duplicate(FAMILIES_PATH.index(i), family);
            }
        }
        String policy = Fields.text(spec, POLICY);
        if (!policy.isEmpty() && !POLICIES.contains(policy)) {
            errors.notSupported(Path.SPEC.child(POLICY), policy, POLICIES);
        }
    }

    private static void addresses(JsonNode spec, Errors errors) {
        JsonNode all = Fields.list(spec, CLUSTER_IPS);
        List<String> addresses = Json.texts(all);
        for (int i = 0; i < addresses.size(); i++) {
            if (i > 0 || !addresses.get(i).equals(NONE)) {
                Addresses.ip(addresses.get(i), ADDRESSES_PATH.index(i), errors);
            } else if (addresses.size() > 1) {
                errors.invalid(ADDRESSES_PATH, all, "'None' must be the first and only value");
            }
        }
        if (addresses.size() > FAMILY_NAMES.size()) {
            errors.invalid(ADDRESSES_PATH, all, "may only hold up to 2 values");
        }
        List<IpFamily> found = addresses.stream()
                .map(IpAddress::read)
                .flatMap(Optional::stream)
                .map(IpFamily::of)
                .toList();
        if (found.size() < addresses.size()) {
            return;
        }
        if (found.size() > 1 && found.stream().distinct().count() == 1) {
            errors.invalid(ADDRESSES_PATH, all, "may specify no more than one IP for each IP family");
        }
        for (int i = 0; i < found.size(); i++) {
            String named = Fields.list(spec, FAMILIES).path(i).asText();
            if (FAMILY_NAMES.contains(named) && !named.equals(found.get(i).apiName())) {
                errors.invalid(
                        ADDRESSES_PATH.index(i),
                        addresses.get(i),
                        "expected an " + named + " value as indicated by `ipFamilies[" + i + "]`");
            }
        }
    }

    private static boolean isExternalName(JsonNode spec) {
        return Fields.text(spec, "type").equals("ExternalName");
    }

    private static boolean isHeadless(JsonNode spec) {
        return Fields.text(spec, CLUSTER_IP).equals(NONE);
    }
}
