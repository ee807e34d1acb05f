package dev.troupe.api.validation.networking;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.AddressRange;
import dev.troupe.api.IpAddress;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Validates IPAddressPools: valid ranges without common addresses. */
public final class AddressPoolValidation implements KindValidation {
    /** The maximum number of IPv4 addresses: the allocator uses a bit for each. */
    private static final long MAX_ADDRESSES = 1 << 16;

    private static final List<String> ANNOUNCEMENTS = List.of("BGP", "Link");

    /** Loopback and IPv4 in IPv6, link-local, multicast. */
    private static final List<AddressRange> SPECIAL =
            List.of(AddressRange.parse("::/64"), AddressRange.parse("fe80::/10"), AddressRange.parse("ff00::/8"));

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode pool, Errors errors) {
        JsonNode addresses = Fields.list(Fields.object(pool, "spec"), "addresses");
        Path all = Path.SPEC.child("addresses");
        boolean ofNodes = pool.at("/spec/nodeAddresses").asBoolean();
        if (addresses.isEmpty() && !ofNodes) {
            errors.required(all, "");
        }
        String announce = Fields.text(Fields.object(pool, "spec"), "announce");
        if (ofNodes && (!addresses.isEmpty() || announce.equals("BGP"))) {
            errors.forbidden(Path.SPEC.child("nodeAddresses"), "may not be used with addresses or BGP");
        } else if (!announce.isEmpty() && !ANNOUNCEMENTS.contains(announce)) {
            errors.notSupported(Path.SPEC.child("announce"), announce, ANNOUNCEMENTS);
        }
        NavigableMap<IpAddress, AddressRange> ranges = new TreeMap<>();
        for (int i = 0; i < addresses.size(); i++) {
            String text = Fields.text(addresses.get(i));
            AddressRange range;
            try {
                range = AddressRange.parse(text);
            } catch (IllegalArgumentException e) {
                errors.invalid(
                        all.index(i),
                        text,
                        "must be a range of IP addresses, (e.g. 192.168.10.0/28, 192.168.10.240-192.168.10.250 or 2001:db8::/112)");
                continue;
            }
            if (SPECIAL.stream().anyMatch(range::overlaps)) {
                errors.invalid(all.index(i), text, "must not contain loopback, link-local or multicast addresses");
            } else if (range.first().isV4() && range.size() > MAX_ADDRESSES) {
                errors.invalid(all.index(i), text, "must have at most " + MAX_ADDRESSES + " addresses");
            } else if (ranges.floorEntry(range.last()) instanceof Map.Entry<IpAddress, AddressRange> nearest
                    && range.overlaps(nearest.getValue())) {
                errors.invalid(all.index(i), text, "must not overlap with another range of the pool");
            } else {
                ranges.put(range.first(), range);
            }
        }
    }
}
