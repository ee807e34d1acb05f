package dev.troupe.api.validation.common;

import java.util.List;

/** The syntax of a kind's names. */
public enum NameRule {
    DNS_SUBDOMAIN,
    DNS_LABEL,
    /** DNS labels that start with a letter. */
    DNS_1035_LABEL,
    /** IPAddresses: the name is the address. */
    IP_ADDRESS,
    /** Any text that can be part of a URL's path; for kinds without further rules. */
    PATH_SEGMENT;

    /** The errors in the name; empty if it is valid. */
    public List<String> check(String name) {
        return switch (this) {
            case DNS_SUBDOMAIN -> Names.dnsSubdomain(name);
            case DNS_LABEL -> Names.dnsLabel(name);
            case DNS_1035_LABEL -> Names.dns1035Label(name);
            case IP_ADDRESS -> Addresses.isCanonical(name) ? List.of() : List.of(Addresses.IP_MESSAGE);
            case PATH_SEGMENT -> Names.pathSegment(name);
        };
    }

    /** As {@link #check}, for a {@code generateName}, which may end with a dash because a suffix follows. */
    public List<String> checkPrefix(String prefix) {
        boolean masks = this != PATH_SEGMENT && prefix.length() > 1 && prefix.endsWith("-");
        return check(masks ? prefix.substring(0, prefix.length() - 1) + 'a' : prefix);
    }
}
