package dev.troupe.resource.quota.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NamespaceLedgerTest {
    private static final ResourceKey QUOTA = new ResourceKey("resourcequotas", "default", "q");
    private static final int CPUS = 20;

    private static ResourceKey pod(int number) {
        return new ResourceKey("pods", "default", "p" + number);
    }

    private static ObjectNode tree(ResourceKey key, String kind) {
        ObjectNode tree = Json.object().put("apiVersion", "v1").put("kind", kind);
        tree.putObject("metadata").put("name", key.name()).put("namespace", key.namespace());
        return tree;
    }

    private static ObjectNode pod(ResourceKey key, int cpus) {
        ObjectNode pod = tree(key, "Pod");
        ObjectNode container =
                pod.putObject("spec").putArray("containers").addObject().put("name", "c");
        container.putObject("resources").putObject("requests").put("cpu", Integer.toString(cpus));
        return pod;
    }

    private static StoredObject quota(String resource, int hard) {
        ObjectNode quota = tree(QUOTA, "ResourceQuota");
        quota.putObject("spec").putObject("hard").put(resource, Integer.toString(hard));
        return StoredObject.of(QUOTA, quota).at(1);
    }

    @Test
    void refusesInKubernetesWords() {
        Instant now = Instant.EPOCH;
        NamespaceLedger ledger = new NamespaceLedger(0);
        ledger.put(quota("requests.cpu", 2), now);
        ledger.put(StoredObject.of(pod(1), pod(pod(1), 1)).at(2), now);
        assertThat(ledger.charge(pod(2), pod(pod(2), 2), now, now).refusal())
                .isEqualTo("exceeded quota: q, requested: requests.cpu=2, used: requests.cpu=1, limited:"
                        + " requests.cpu=2");
        assertThat(ledger.charge(pod(2), tree(pod(2), "Pod"), now, now).refusal())
                .isNull();
        ObjectNode vague = pod(pod(3), 1);
        ((ObjectNode) vague.at("/spec/containers/0")).remove("resources");
        assertThat(ledger.charge(pod(3), vague, now, now).refusal())
                .isEqualTo("failed quota: q: must specify requests.cpu for: c");
    }

    /** A cluster whose view lags, whose senders crash, and whose ledger starts again. */
    private static final class Cluster {
        private final SplittableRandom random;
        private final Map<ResourceKey, Integer> cpus = new HashMap<>();
        private final Map<ResourceKey, StoredObject> journal = new HashMap<>();
        private final Deque<Change> feed = new ArrayDeque<>();
        private final List<Write> writes = new ArrayList<>();
        private NamespaceLedger ledger = new NamespaceLedger(0);
        private Instant now = Instant.EPOCH;
        private long revision = 1;
        private long restarts;

        private record Write(ResourceKey key, int cpus, long charge, Instant until) {}

        Cluster(long seed) {
            random = new SplittableRandom(seed);
            journal.put(QUOTA, quota("requests.cpu", CPUS));
            ledger.put(quota("requests.cpu", CPUS), now);
        }

        void step() {
            switch (random.nextInt(10)) {
                case 0, 1, 2 -> begin();
                case 3, 4 -> execute();
                case 5, 6 -> deliver();
                case 7 -> delete();
                case 8 -> reconcile();
                default -> {
                    if (random.nextInt(20) == 0) {
                        restart();
                    }
                }
            }
            assertThat(used()).isLessThanOrEqualTo(CPUS);
        }

        int used() {
            return cpus.values().stream().mapToInt(Integer::intValue).sum();
        }

        private void begin() {
            ResourceKey key = pod(random.nextInt(12));
            int wanted = 1 + random.nextInt(6);
            Instant until = now.plusSeconds(5);
            NamespaceLedger.Answer answer = ledger.charge(key, pod(key, wanted), until, now);
            if (answer.refusal() == null) {
                writes.add(new Write(key, wanted, answer.id(), until));
            }
        }

        /** Creates or replaces a pod; the sender may crash before or after that, and reports nothing then. */
        private void execute() {
            if (writes.isEmpty()) {
                return;
            }
            Write write = writes.remove(random.nextInt(writes.size()));
            if (random.nextInt(5) == 0) {
                return;
            }
            boolean late = now.isAfter(write.until());
            boolean refused = late || random.nextInt(5) == 0;
            if (!refused) {
                commit(write.key(), write.cpus());
            }
            if (random.nextInt(5) > 0 && !late) {
                if (refused) {
                    ledger.released(write.charge());
                } else {
                    ledger.committed(write.charge(), revision);
                }
            }
        }

        private void commit(ResourceKey key, int wanted) {
            StoredObject object = StoredObject.of(key, pod(key, wanted)).at(++revision);
            StoredObject before = journal.put(key, object);
            cpus.put(key, wanted);
            feed.add(new Change(before == null ? Change.Type.ADDED : Change.Type.MODIFIED, object, before));
        }

        private void delete() {
            ResourceKey key = pod(random.nextInt(12));
            StoredObject gone = journal.remove(key);
            if (gone != null) {
                cpus.remove(key);
                feed.add(new Change(Change.Type.DELETED, gone.at(++revision), gone));
            }
        }

        private void deliver() {
            @Nullable Change change = feed.poll();
            if (change != null) {
                ledger.changed(change, now);
            }
        }

        /** Time passes, and entities tell the results of writes whose senders did not. */
        private void reconcile() {
            now = now.plusSeconds(random.nextInt(4));
            for (NamespaceLedger.Open open : ledger.overdue(now)) {
                StoredObject found = journal.get(open.key());
                if (found == null) {
                    ledger.released(open.id());
                } else {
                    ledger.committed(open.id(), found.revision());
                }
            }
            if (random.nextInt(3) == 0) {
                ledger.replace(List.copyOf(journal.values()), revision, now);
            }
        }

        /** Another node takes over, and waits until the writes that it does not know have ended. */
        private void restart() {
            now = now.plusSeconds(6);
            feed.clear();
            ledger = new NamespaceLedger(++restarts * 1_000_000);
            journal.values().forEach(object -> ledger.put(object, now));
        }

        void settle() {
            writes.clear();
            while (!feed.isEmpty()) {
                deliver();
            }
            now = now.plusSeconds(10);
            reconcile();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    @Tag("thorough")
    void usesNeverExceedTheQuotaAndAreExactInTheEnd(long seed) {
        Cluster cluster = new Cluster(seed);
        int fullest = 0;
        for (int i = 0; i < 20_000; i++) {
            cluster.step();
            fullest = Math.max(fullest, cluster.used());
        }
        cluster.settle();
        assertThat(fullest).as("seed " + seed).isEqualTo(CPUS);
        assertThat(cluster.ledger.used(QUOTA))
                .as("seed " + seed)
                .isEqualTo(Map.of("requests.cpu", Quantity.of(cluster.used())));
        assertThat(cluster.ledger.waits()).as("open charges, seed " + seed).isFalse();
    }
}
