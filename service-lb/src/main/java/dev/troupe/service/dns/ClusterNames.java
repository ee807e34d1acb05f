package dev.troupe.service.dns;

import dev.troupe.api.IpAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/**
 * All names of the cluster, Service by Service, so that the cost of a change depends on its size only. One thread
 * writes while others read; each name changes atomically.
 */
final class ClusterNames {
    static final long TTL_SECONDS = 5;
    private static final String VERSION = "1.1.0";

    private final String domain;
    private final Map<String, ServiceNames> services = new HashMap<>();

    /** By name, then by Service: two headless Services may have the same pod, so its address has two names. */
    private final Map<String, Map<String, List<Record>>> records = new ConcurrentHashMap<>();

    /** For how many Services a name exists. */
    private final Map<String, Integer> branches = new ConcurrentHashMap<>();

    private final CountDownLatch complete = new CountDownLatch(1);
    private final AtomicLong changes = new AtomicLong();

    /** @param domain as {@code cluster.local} */
    ClusterNames(String domain) {
        this.domain = domain.toLowerCase(Locale.ROOT) + ".";
        String version = "dns-version." + this.domain;
        records.put(
                version,
                Map.of("", List.of(new TXTRecord(Name.fromConstantString(version), DClass.IN, TTL_SECONDS, VERSION))));
        for (String always : List.of(this.domain, version, "svc." + this.domain, "pod." + this.domain)) {
            branches.put(always, 1);
        }
    }

    /** Replaces the names of one Service; those of others stay. One caller at a time. */
    void update(String service, ServiceNames names) {
        ServiceNames before = names == ServiceNames.NONE ? services.remove(service) : services.put(service, names);
        Map<String, List<Record>> old = before == null ? Map.of() : before.records();
        names.branches().forEach(branch -> branches.merge(branch, 1, Integer::sum));
        Set<String> changed = new HashSet<>(old.keySet());
        changed.addAll(names.records().keySet());
        for (String name : changed) {
            List<Record> now = names.records().get(name);
            records.compute(name, (n, all) -> {
                Map<String, List<Record>> next = all == null ? new HashMap<>() : new HashMap<>(all);
                if (now == null) {
                    next.remove(service);
                } else {
                    next.put(service, now);
                }
                return next.isEmpty() ? null : next;
            });
        }
        if (before != null) {
            before.branches()
                    .forEach(branch -> branches.computeIfPresent(branch, (b, count) -> count == 1 ? null : count - 1));
        }
        if (!old.equals(names.records())) {
            changes.incrementAndGet();
        }
    }

    /** Grows with each change of a record. */
    long changes() {
        return changes.get();
    }

    /** The records of all names. */
    Stream<Record> records() {
        return records.keySet().stream().flatMap(name -> all(name).stream());
    }

    /** All Services have been set. Before that, a name that is missing here may exist. */
    void complete() {
        complete.countDown();
    }

    /** Whether all Services have been set; waits for it at most this long. */
    boolean isComplete(Duration wait) {
        try {
            return complete.await(wait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Whether this server is responsible for a name: in the cluster's domain, or the address of something in it. */
    boolean isOurs(String name) {
        return name.equals(domain) || name.endsWith("." + domain) || records.containsKey(name);
    }

    /** The records of a name and type, or its CNAME instead. Empty if there are none. */
    List<Record> find(String name, int type) {
        List<Record> found = new ArrayList<>();
        for (Record record : all(name)) {
            if (record.getType() == type || type == Type.ANY || record.getType() == Type.CNAME) {
                found.add(record);
            }
        }
        return found;
    }

    /** Whether the name exists, with records of any type. */
    boolean exists(String name) {
        return branches.containsKey(name) || !all(name).isEmpty();
    }

    /** The zone's own name. */
    String domain() {
        return domain;
    }

    private List<Record> all(String name) {
        Map<String, List<Record>> known = records.get(name);
        return known == null
                ? pod(name)
                : known.values().stream().flatMap(List::stream).distinct().toList();
    }

    /** {@code 10-17-1-2.default.pod.cluster.local.} or {@code fd17--2.…}: the address in the name, whether or not a pod has it. */
    private List<Record> pod(String name) {
        String suffix = ".pod." + domain;
        if (!name.endsWith(suffix)) {
            return List.of();
        }
        String[] labels = name.substring(0, name.length() - suffix.length()).split("\\.", -1);
        Name owner = ServiceNames.name(name);
        if (labels.length != 2 || owner == null) {
            return List.of();
        }
        return IpAddress.read(labels[0].replace('-', '.'))
                .or(() -> IpAddress.read(labels[0].replace('-', ':')))
                .map(address -> List.of(ServiceNames.record(owner, address)))
                .orElse(List.of());
    }
}
