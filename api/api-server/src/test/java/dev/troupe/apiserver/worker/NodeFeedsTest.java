package dev.troupe.apiserver.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.WorkerFixture;
import dev.troupe.apiserver.worker.FeedRig.Worker;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.InMemoryCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What workers are sent, when, and in which order. */
class NodeFeedsTest {
    private static final String POLICY = Resources.NETWORK_POLICIES + "/p";
    private static final String SLICE = Resources.ENDPOINT_SLICES + "/web";
    private static final String SIGN_OF_LIFE = "DELETED nodes/-";

    private final FeedRig rig = new FeedRig(3);
    private final InMemoryCluster cluster = rig.cluster;

    private ResourceKey create(String kind, String namespace, String name) {
        return cluster.put(WorkerFixture.object(kind, namespace, name)).key();
    }

    private StoredObject relabel(ResourceKey key) {
        return cluster.edit(key, tree -> tree.withObject("/metadata/labels").put("at", "r" + cluster.head()));
    }

    private Worker synced(String name, boolean resumes) {
        Worker worker = rig.connect(name, resumes);
        rig.pass(0);
        assertThat(worker.heard).endsWith("SYNCED");
        worker.heard.clear();
        worker.bytes = 0;
        return worker;
    }

    /** The worker has a line to read, so all changes from now on go into one batch. */
    private void stall(Worker worker) {
        worker.stalled = true;
        rig.pass(1000);
    }

    private void release(Worker worker) {
        rig.pass(0);
        worker.stalled = false;
        rig.pass(0);
    }

    @Test
    void aWorkerHasTheScriptsOfANamespaceBeforeALaterPod() {
        ResourceKey shop = create("Namespace", "", "shop");
        Worker worker = synced("w1", false);
        stall(worker);
        cluster.edit(
                shop,
                tree -> tree.withObject("/metadata/annotations")
                        .put("script.troupe.dev/a", "run")
                        .put("other", "private"));
        cluster.create(FeedRig.pod("shop", "a", "w1", "none"));
        release(worker);
        assertThat(worker.heard).containsSubsequence("MODIFIED namespaces/shop", "ADDED pods/a");
        assertThat(worker.feed.find(shop).orElseThrow().metadata().annotations())
                .isEqualTo(Map.of("script.troupe.dev/a", "run"));
    }

    @Test
    void peersComeOnlyWithAPolicyThatCanSelectAPodOfTheNodeAndBeforeBoth() {
        Worker shop = synced("w1", false);
        Worker other = synced("w2", true);
        cluster.create(FeedRig.pod("shop", "a", "w1", "none"));
        cluster.create(FeedRig.pod("default", "peer", "w3", "none"));
        rig.pass(0);
        ResourceKey policy = cluster.create(FeedRig.policy("shop", "p")).key();
        rig.pass(0);
        assertThat(shop.heard).containsExactly("ADDED pods/a", "ADDED pods/peer", "ADDED " + POLICY);
        assertThat(other.heard).containsExactly("ADDED " + POLICY);

        cluster.create(FeedRig.pod("shop", "b", "w2", "none"));
        rig.pass(0);
        assertThat(other.heard)
                .hasSize(4)
                .contains("ADDED pods/a", "ADDED pods/peer")
                .endsWith("ADDED pods/b");

        shop.heard.clear();
        cluster.remove(policy);
        rig.pass(0);
        assertThat(shop.heard)
                .startsWith("DELETED " + POLICY)
                .containsExactlyInAnyOrder("DELETED " + POLICY, "DELETED pods/peer", "DELETED pods/b");
    }

    @Test
    void aSlowWorkerGetsOnlyLatestVersionsAndItsPodAfterWhatItNeeds() {
        Worker worker = synced("w1", true);
        stall(worker);
        ResourceKey service = create("Service", "default", "db");
        ResourceKey secret = create("Secret", "default", "key");
        cluster.create(FeedRig.pod("default", "a", "w1", "key"));
        relabel(service);
        relabel(secret);
        cluster.remove(create("Service", "default", "brief"));
        release(worker);
        assertThat(worker.heard).containsExactly("ADDED secrets/key", "ADDED services/db", "ADDED pods/a");
    }

    @Test
    void aWorkerIsToldOfTheDeletionOfAPodWhoseNameIsUsedAgain() {
        ResourceKey pod =
                cluster.create(FeedRig.pod("default", "a", "w1", "none")).key();
        Worker worker = synced("w1", false);
        stall(worker);
        cluster.remove(pod);
        cluster.create(FeedRig.pod("default", "a", "w1", "none"));
        release(worker);
        assertThat(worker.heard).containsExactly("DELETED pods/a", "ADDED pods/a");
    }

    @Test
    void aWorkerLosesItsPodAlsoIfTheControlNodeSeesOnlyItsSuccessorOnAnotherNode() {
        ResourceKey pod =
                cluster.create(FeedRig.pod("default", "a", "w1", "key")).key();
        create("Secret", "default", "key");
        Worker former = synced("w1", true);
        Worker next = synced("w2", true);
        cluster.edit(pod, tree -> tree.withObject("/spec").put("nodeName", "w2"));
        rig.pass(0);
        assertThat(former.heard).containsExactly("DELETED pods/a", "DELETED secrets/key");
        assertThat(next.heard).containsExactly("ADDED secrets/key", "ADDED pods/a");
    }

    @Test
    void theFeedOfAWorkerEndsThatIsTooFarBehindOrDoesNotRead() {
        List<ResourceKey> services = IntStream.range(0, 4)
                .mapToObj(i -> create("Service", "default", "s" + i))
                .toList();
        Worker behind = synced("w1", true);
        Worker prompt = synced("w2", true);
        stall(behind);
        services.forEach(cluster::remove);
        rig.pass(1000);
        release(behind);
        assertThat(behind.isConnected()).isFalse();
        assertThat(prompt.isConnected()).isTrue();
        prompt.stalled = true;
        IntStream.range(0, 33).forEach(_ -> rig.pass(1000));
        assertThat(prompt.isConnected()).isFalse();
    }

    @Test
    void aWorkerResumesAtAControlNodeThatHasJustStarted() {
        List<ResourceKey> services = IntStream.range(0, 20)
                .mapToObj(i -> create("Service", "default", "s" + i))
                .toList();
        ResourceKey node = create("Node", "", "w2");
        cluster.create(FeedRig.pod("default", "a", "w1", "none"));
        Worker worker = synced("w1", true);
        relabel(node);
        rig.pass(0);
        assertThat(worker.heard).as("others do not see this label").isEmpty();
        rig.restart();
        relabel(services.get(1));
        cluster.remove(services.get(2));
        worker.connect();
        rig.pass(0);
        assertThat(worker.heard).containsExactly("BEGIN", "ADDED services/s1", "SYNCED");
        assertThat(worker.feed.find(services.get(2))).isEmpty();
        assertThat(worker.feed.find(services.get(3))).isPresent();
    }

    @Test
    void aChangedEndpointIsADeltaForWorkersThatAsk() {
        ResourceKey slice = cluster.put(FeedRig.slice("web", 100)).key();
        Worker current = synced("w1", true);
        Worker plain = synced("w2", false);
        StoredObject changed = cluster.edit(slice, tree -> {
            tree.withArray("endpoints").remove(3);
            tree.withObject("/endpoints/50/conditions").put("ready", false);
        });
        rig.pass(0);
        assertThat(current.heard).containsExactly("DELTA " + SLICE);
        assertThat(plain.heard).containsExactly("MODIFIED " + SLICE);
        assertThat(current.feed.find(slice)).contains(changed);
        assertThat(current.bytes).isLessThan(plain.bytes / 10);
    }

    @Test
    void manyWorkersGetSharedChangesInBatchesButTheirPodsAtOnce() {
        ResourceKey slice = cluster.put(FeedRig.slice("web", 20)).key();
        IntStream.range(0, 50).forEach(i -> rig.connect("other" + i, true));
        Worker worker = synced("w1", true);
        rig.pass(100);
        for (int i = 0; i < 5; i++) {
            relabel(slice);
            rig.pass(0);
        }
        create("Service", "default", "db");
        cluster.create(FeedRig.pod("default", "a", "w1", "none"));
        rig.pass(0);
        assertThat(worker.heard).containsExactly("DELTA " + SLICE, "ADDED services/db", "ADDED pods/a");
        rig.pass(100);
        assertThat(worker.heard).hasSize(4).endsWith("DELTA " + SLICE);
        assertThat(worker.feed.find(slice)).isEqualTo(cluster.find(slice));
    }

    @Test
    void onlyAFewTransfersRunAtATimeAndStalledOnesDoNotBlockTheOthers() {
        cluster.put(FeedRig.slice("first", 1000));
        cluster.put(FeedRig.slice("second", 1));
        for (int i = 0; i < TransferQueue.AT_ONCE; i++) {
            rig.connect("stalled" + i, true).stalled = true;
        }
        Worker worker = rig.connect("w1", false);
        rig.pass(0);
        rig.pass(1000);
        rig.pass(1000);
        assertThat(worker.heard).as("signs of life").containsOnly(SIGN_OF_LIFE);
        rig.pass(1000);
        assertThat(worker.heard).contains("SYNCED");
    }

    @Test
    void aBusyEventLoopGetsFewWritesAndThoseWhoWaitGetOnlyTheLastVersion() {
        ResourceKey service = create("Service", "default", "web");
        List<Worker> herd =
                IntStream.range(0, 200).mapToObj(i -> synced("w" + i, true)).toList();
        rig.loopBusy = true;
        relabel(service);
        rig.pass(0);
        int served = rig.unbegun.size();
        assertThat(served).isBetween(32, 64);
        assertThat(herd).filteredOn(worker -> worker.bytes > 0).containsExactlyElementsOf(herd.subList(0, served));

        long last = relabel(service).revision();
        rig.pass(1000);
        rig.pass(1000);
        assertThat(herd).allMatch(worker -> worker.bytes > 0, "has had a sign of life");
        rig.loopBusy = false;
        rig.unbegun.forEach(Runnable::run);
        rig.pass(0);

        assertThat(herd)
                .allMatch(worker -> worker.feed.find(service).orElseThrow().revision() == last);
        assertThat(herd.getLast().heard).containsExactly(SIGN_OF_LIFE, "MODIFIED services/web");
    }

    @Test
    void workersThatDoNotReadKeepNoOthersWaiting() {
        ResourceKey service = create("Service", "default", "web");
        List<Worker> silent =
                IntStream.range(0, 200).mapToObj(i -> synced("w" + i, true)).toList();
        Worker healthy = synced("healthy", true);
        silent.forEach(worker -> worker.stalled = true);

        relabel(service);
        rig.pass(0);

        assertThat(healthy.heard).containsExactly("MODIFIED services/web");
    }

    @ParameterizedTest
    @CsvSource({"400, 4", "401, 2"})
    void manyWorkersGetTheHeadEveryOtherSecond(int workers, int heads) {
        List<Worker> all =
                IntStream.range(0, workers).mapToObj(i -> synced("w" + i, true)).toList();
        int heard = 0;
        for (int second = 0; second < 4; second++) {
            all.getLast().bytes = 0;
            rig.pass(1000);
            heard += Long.signum(all.getLast().bytes);
        }

        assertThat(heard).isEqualTo(heads);
        assertThat(all.getLast().heard).as("signs of life").isEmpty();
    }
}
