package dev.troupe.logarchive;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.PodWorkload;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** What the archive knows about a pod. All but the segments is stored in its {@code pod.json}. Thread-safe. */
final class KeptPod {
    static final String FILE = "pod.json";

    /** The rate at which a pod may log for a long time without losing lines. */
    private static final long BYTES_PER_SECOND = 1 << 20;

    final String uid;
    final String namespace;
    final String name;
    final Set<Segment> segments = ConcurrentHashMap.newKeySet();

    /** Whether the API has the pod. */
    volatile boolean present;

    /** When the pod was last known to be present. */
    volatile long seen;

    private List<String> owners = List.of();
    private String namespaceUid = "";
    private boolean optedOut;
    private long erased;
    private long droppedFrom = Long.MAX_VALUE;
    private long droppedUntil;
    private boolean changed = true;
    private boolean isNew = true;
    private long spentBytes;
    private long spentAt;

    KeptPod(String uid, String namespace, String name) {
        this.uid = uid;
        this.namespace = namespace;
        this.name = name;
    }

    static KeptPod read(String uid, JsonNode json) {
        KeptPod pod = new KeptPod(uid, Json.text(json, "namespace"), Json.text(json, "name"));
        pod.owners = json.path("owners").valueStream().map(JsonNode::asText).toList();
        pod.namespaceUid = Json.text(json, "namespaceUid");
        pod.optedOut = json.path("optedOut").asBoolean();
        pod.erased = json.path("erased").asLong();
        pod.droppedFrom = json.path("droppedFrom").asLong();
        pod.droppedUntil = json.path("droppedUntil").asLong();
        pod.changed = false;
        pod.isNew = false;
        return pod;
    }

    /** Writes the description if it has changed. Only one thread may do so. */
    void save(Path archive) throws IOException {
        ObjectNode json;
        synchronized (this) {
            if (!changed) {
                return;
            }
            changed = false;
            isNew = false;
            json = Json.object()
                    .put("namespace", namespace)
                    .put("namespaceUid", namespaceUid)
                    .put("name", name)
                    .put("optedOut", optedOut)
                    .put("erased", erased)
                    .put("droppedFrom", droppedFrom)
                    .put("droppedUntil", droppedUntil);
            owners.forEach(json.putArray("owners")::add);
        }
        try {
            Path directory = archive.resolve(uid);
            DurableFiles.createDirectories(directory);
            DurableFiles.write(directory.resolve(FILE), DurableFiles.Access.PRIVATE, Json.write(json));
        } catch (IOException e) {
            synchronized (this) {
                changed = true;
            }
            throw e;
        }
    }

    /** Notes the pod's workloads. */
    synchronized void ownedAs(ObjectHeader pod) {
        Set<String> all = new LinkedHashSet<>(owners);
        all.addAll(PodWorkload.owners(pod));
        if (all.size() > owners.size() && owners.size() < 8) {
            owners = List.copyOf(all);
            changed = true;
        }
    }

    /** The first namespace that is seen stays the pod's; a later one of this name has other owners. */
    synchronized void inNamespace(StoredObject object, boolean mayAdopt) {
        if (namespaceUid.isEmpty() && mayAdopt) {
            namespaceUid = object.header().uid();
            changed = true;
        }
        boolean refuses = object.metadata().setting(LogSearch.KEEP_ANNOTATION).equals("false");
        if (namespaceUid.equals(object.header().uid()) && refuses != optedOut) {
            optedOut = refuses;
            changed = true;
        }
    }

    synchronized boolean isIn(LogSearch.Scope scope) {
        return namespace.equals(scope.namespace())
                && (scope.namespaceUid().isEmpty() || scope.namespaceUid().equals(namespaceUid))
                && (scope.podUid().isEmpty() || scope.podUid().equals(uid))
                && (scope.object().isEmpty()
                        || owners.contains(scope.object())
                        || scope.object().equals(Resources.PODS + '/' + name));
    }

    /** Whether it was first seen after the last round. */
    synchronized boolean isNew() {
        return isNew;
    }

    synchronized String workload() {
        return owners.isEmpty() ? name : owners.getFirst();
    }

    synchronized boolean optedOut() {
        return optedOut;
    }

    /** Lines up to this time are neither kept nor found; 0 if none were erased. */
    synchronized long erased() {
        return erased;
    }

    synchronized void erase(long now) {
        erased = Math.max(erased, now);
        changed = true;
    }

    synchronized void lostFiles() {
        segments.clear();
        changed = true;
    }

    synchronized void dropped(long from, long until) {
        droppedFrom = Math.min(droppedFrom, from);
        droppedUntil = Math.max(droppedUntil, until);
        changed = true;
    }

    /** Says so if lines of a period may have been dropped. */
    synchronized Optional<String> loss(long since, long until) {
        return droppedFrom > until || droppedUntil < since || droppedUntil <= erased
                ? Optional.empty()
                : Optional.of(
                        "Lines of pod " + name + " between " + second(droppedFrom) + " and " + second(droppedUntil)
                                + " were dropped: it logged too fast, or its node had no room for them.");
    }

    private static Instant second(long nanos) {
        return Instant.ofEpochSecond(TimeUnit.NANOSECONDS.toSeconds(nanos));
    }

    /** How many of these bytes may be compressed now. They count as spent. */
    synchronized long spend(long wanted, long burstBytes, long now) {
        long seconds = Math.max(0, TimeUnit.NANOSECONDS.toSeconds(now - spentAt));
        spentBytes = Math.max(0, spentBytes - seconds * BYTES_PER_SECOND);
        spentAt += TimeUnit.SECONDS.toNanos(seconds);
        long allowed = Math.clamp(burstBytes - spentBytes, 0, wanted);
        spentBytes += allowed;
        return allowed;
    }
}
