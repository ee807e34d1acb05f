package dev.troupe.dns;

import static dev.troupe.dns.ClusterNames.TTL_SECONDS;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Type;

/** Makes the records of a name from its targets. */
final class TargetRecords {
    /** The weights of a name's SRV records add up to this, if there are not more of them. */
    private static final int WEIGHTS = 100;

    private TargetRecords() {}

    static List<Record> of(Name name, int type, List<Target> targets) {
        return switch (type) {
            case Type.A, Type.AAAA -> addresses(name, type == Type.A, targets);
            case Type.SRV -> ports(name, targets);
            default -> List.of();
        };
    }

    private static List<Record> addresses(Name name, boolean v4, List<Target> targets) {
        return targets.stream()
                .map(Target::address)
                .filter(address -> address.isV4() == v4)
                .distinct()
                .<Record>map(address -> v4
                        ? new ARecord(name, DClass.IN, TTL_SECONDS, address.toInetAddress())
                        : new AAAARecord(name, DClass.IN, TTL_SECONDS, address.toInetAddress()))
                .toList();
    }

    private static List<Record> ports(Name name, List<Target> targets) {
        // As in CoreDNS, a port counts for each protocol and family, although these share a record.
        int shares = targets.stream().mapToInt(target -> target.ports().size()).sum();
        int weight = Math.max(1, WEIGHTS / Math.max(1, shares));
        Set<Record> records = new LinkedHashSet<>();
        for (Target target : targets) {
            Name host = target.name();
            if (host != null) {
                target.ports()
                        .forEach(port -> records.add(
                                new SRVRecord(name, DClass.IN, TTL_SECONDS, 0, weight, port.number(), host)));
            }
        }
        return new ArrayList<>(records);
    }

    /** The names of an address. A cluster IP has only its Service's, even if it is an endpoint of another. */
    static List<Record> pointers(Name name, List<Target> targets) {
        boolean clusterIp = targets.stream().anyMatch(target -> target.kind() == Target.Kind.OWN);
        return targets.stream()
                .filter(target -> !clusterIp || target.kind() == Target.Kind.OWN)
                .sorted(Comparator.comparing(Target::kind).thenComparing(Target::owner))
                .map(Target::name)
                .filter(Objects::nonNull)
                .distinct()
                .<Record>map(host -> new PTRRecord(name, DClass.IN, TTL_SECONDS, host))
                .toList();
    }
}
