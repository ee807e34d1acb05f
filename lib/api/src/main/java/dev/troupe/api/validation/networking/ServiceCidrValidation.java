package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.validation.common.Addresses;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import java.util.EnumSet;
import java.util.Set;

/** Validates ServiceCIDRs: ranges of Service addresses, which can only gain one of the other family. */
public final class ServiceCidrValidation implements KindValidation {
    private static final Path CIDRS = Path.SPEC.child("cidrs");
    /** One for each IP family. */
    private static final int MAX_CIDRS = 2;

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode range, Errors errors) {
        JsonNode spec = Fields.object(range, "spec");
        JsonNode cidrs = Fields.list(spec, "cidrs");
        if (cidrs.isEmpty()) {
            errors.required(CIDRS, "at least one CIDR required");
            return;
        }
        if (cidrs.size() > MAX_CIDRS) {
            errors.invalid(CIDRS, spec, "may only hold up to 2 values");
            return;
        }
        Set<IpFamily> families = EnumSet.noneOf(IpFamily.class);
        for (int i = 0; i < cidrs.size(); i++) {
            String cidr = Fields.text(cidrs.get(i));
            IpNetwork network = IpNetwork.read(cidr).orElse(null);
            if (network == null) {
                Addresses.cidr(cidr, CIDRS.index(i), errors);
            } else if (!network.toString().equals(cidr)) {
                errors.invalid(CIDRS.index(i), cidr, "must be in canonical form (\"" + network + "\")");
            } else if (!families.add(IpFamily.of(network))) {
                errors.invalid(
                        CIDRS,
                        cidrs,
                        "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64");
            }
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode had = Fields.list(Fields.object(old, "spec"), "cidrs");
        JsonNode has = Fields.list(Fields.object(next, "spec"), "cidrs");
        if (has.size() < had.size() || has.size() > MAX_CIDRS) {
            errors.invalid(CIDRS, has, Errors.IMMUTABLE);
            return;
        }
        for (int i = 0; i < had.size(); i++) {
            if (!had.get(i).equals(has.get(i))) {
                errors.invalid(CIDRS.index(i), has.get(i), Errors.IMMUTABLE);
            }
        }
    }
}
