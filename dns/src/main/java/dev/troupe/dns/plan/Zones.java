package dev.troupe.dns.plan;

import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.Name;

/** Some domains, with all names below them. */
record Zones(Set<Name> names) {
    static final Zones NONE = new Zones(Set.of());
    static final Zones ALL = new Zones(Set.of(Name.root));

    /** The longest zone that has the name. */
    Optional<Name> of(Name name) {
        for (int front = 0; front < name.labels(); front++) {
            Name zone = front == 0 ? name : new Name(name, front);
            if (names.contains(zone)) {
                return Optional.of(zone);
            }
        }
        return Optional.empty();
    }

    boolean contains(Name name) {
        return of(name).isPresent();
    }
}
