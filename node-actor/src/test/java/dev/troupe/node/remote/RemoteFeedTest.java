package dev.troupe.node.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.Era;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.node.CacheDigest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** A worker's view of the cluster, from the gateway's lines. */
class RemoteFeedTest {
    private CompletableFuture<Long> committedHead = CompletableFuture.completedFuture(0L);
    private final RemoteFeed feed = new RemoteFeed(() -> committedHead);
    private FeedSession session = new FeedSession(feed, _ -> {});
    private final List<String> heard = new ArrayList<>();

    private static String pod(String type, String name, long revision) {
        return "{\"type\":\"" + type + "\",\"resource\":\"pods\",\"object\":{\"apiVersion\":\"v1\",\"kind\":\"Pod\","
                + "\"metadata\":{\"namespace\":\"default\",\"name\":\"" + name + "\",\"uid\":\"u-" + name
                + "\",\"resourceVersion\":\"" + revision + "\"},\"spec\":{\"nodeName\":\"w1\"}}}";
    }

    private static String line(String type, long revision) {
        return "{\"type\":\"" + type + "\",\"revision\":" + revision + "}";
    }

    private void take(String... lines) {
        for (String line : lines) {
            try {
                session.take(FeedLine.decode(line));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A new connection, on which all objects are sent. */
    private void begin() {
        session = new FeedSession(feed, _ -> {});
        BitSet all = new BitSet();
        all.set(0, CacheDigest.BUCKETS);
        take("{\"type\":\"BEGIN\",\"revision\":1,\"buckets\":\"%s\"}"
                .formatted(Base64.getEncoder().encodeToString(all.toByteArray())));
    }

    private void listen() {
        feed.subscribe(FeedFilter.of("pods").onNode("w1"), 0, new ChangeFeed.Subscriber() {
            @Override
            public void changed(Change change) {
                heard.add(change.type() + " " + change.object().key().name() + "@" + change.revision());
            }

            @Override
            public void synced(long revision) {
                heard.add("synced@" + revision);
            }
        });
    }

    @Test
    void subscribersHearWhatExistsAndThenWhatChanges() {
        begin();
        take(pod("ADDED", "a", 3), line("SYNCED", 5));
        listen();
        take(pod("ADDED", "b", 6), pod("MODIFIED", "a", 7), pod("DELETED", "b", 8));
        assertThat(heard).containsExactly("ADDED a@3", "synced@5", "ADDED b@6", "MODIFIED a@7", "DELETED b@6");
        assertThat(feed.find(new ResourceKey("pods", "default", "b"))).isEmpty();
    }

    @Test
    void aNewBeginningTellsOnlyWhatIsNews() {
        begin();
        take(pod("ADDED", "kept", 1), pod("ADDED", "changed", 2), pod("ADDED", "gone", 3), line("SYNCED", 4));
        listen();
        heard.clear();
        begin();
        take(pod("ADDED", "kept", 1), pod("ADDED", "changed", 9), pod("ADDED", "new", 8));
        assertThat(heard)
                .as("nothing is gone before all has been told")
                .containsExactly("MODIFIED changed@9", "ADDED new@8");
        take(line("SYNCED", 10));
        assertThat(heard).containsExactly("MODIFIED changed@9", "ADDED new@8", "DELETED gone@3");
        assertThat(feed.list(FeedFilter.of("pods")).objects()).hasSize(3);
    }

    @Test
    void keepsAnObjectWhileTheControlNodeCannotReadIt() {
        String unreadable = ",\"unreadable\":[\"pods/default/a\"]}";
        begin();
        take(pod("ADDED", "a", 1), line("SYNCED", 4));
        listen();
        heard.clear();

        begin();
        take(line("SYNCED", 5).replace("}", unreadable), line("HEAD", 6).replace("}", unreadable));
        assertThat(heard).isEmpty();
        assertThat(feed.unreadable()).containsExactly(new ResourceKey("pods", "default", "a"));

        take(line("HEAD", 7));
        assertThat(heard).containsExactly("DELETED a@1");
    }

    @Test
    void aDeletedObjectIsNoLongerUnreadable() {
        begin();
        take(pod("ADDED", "a", 1), line("SYNCED", 4).replace("}", ",\"unreadable\":[\"pods/default/a\"]}"));
        assertThat(feed.unreadable()).hasSize(1);

        take(pod("DELETED", "a", 5));

        assertThat(feed.unreadable()).isEmpty();
    }

    @Test
    void theIngressesOfABatchAppearTogether() {
        FeedFilter ingresses = FeedFilter.of(Resources.INGRESSES);
        begin();
        take(line("SYNCED", 3));
        begin();
        take(pod("ADDED", "a-site", 5).replace("pods", Resources.INGRESSES));
        assertThat(feed.list(ingresses).objects()).isEmpty();
        take(pod("ADDED", "z-guard", 4).replace("pods", Resources.INGRESSES), line("SYNCED", 5));
        take(pod("DELETED", "z-guard", 6).replace("pods", Resources.INGRESSES));
        assertThat(feed.list(ingresses).objects()).hasSize(2);
        take(pod("DELETED", "a-site", 7).replace("pods", Resources.INGRESSES), line("HEAD", 7));
        assertThat(feed.list(ingresses).objects()).isEmpty();
    }

    @Test
    void aBeginningThatBreaksOffTakesNothingAway() {
        begin();
        take(pod("ADDED", "a", 1), pod("ADDED", "b", 2), line("SYNCED", 3));
        listen();
        begin();
        take(pod("ADDED", "a", 1));
        begin();
        take(pod("ADDED", "a", 1), pod("ADDED", "b", 2), line("SYNCED", 4));
        assertThat(heard).containsExactly("ADDED a@1", "ADDED b@2", "synced@3");
    }

    @Test
    void aControlNodeThatCannotResumeReplacesEverythingAtOnce() {
        take(pod("ADDED", "a", 1), pod("ADDED", "b", 2), line("SYNCED", 3));
        listen();
        heard.clear();
        session = new FeedSession(feed, _ -> {});
        take(pod("ADDED", "a", 4));
        assertThat(heard).as("its era is not known yet").isEmpty();
        take(line("SYNCED", 5));
        assertThat(heard).containsExactly("MODIFIED a@4", "DELETED b@2");
    }

    @Test
    void aPodWhoseNameAnotherNodesPodHasTakenIsDeleted() {
        take(pod("ADDED", "a", 1), line("SYNCED", 1));
        listen();
        begin();
        take(pod("ADDED", "a", 3).replace("u-a", "other").replace("w1", "w2"), line("SYNCED", 3));
        assertThat(heard).containsExactly("ADDED a@1", "synced@1", "DELETED a@1");
    }

    @Test
    void aFollowerMissesNoOldObjectThatArrivesWhileItHearsTheExistingOnes() throws InterruptedException {
        take(pod("ADDED", "a", 4), line("SYNCED", 5));
        Thread reader = new Thread(() -> take(pod("ADDED", "old", 2)));
        feed.follow(FeedFilter.of("pods"), change -> {
            heard.add(change.object().key().name());
            if (heard.size() == 1) {
                reader.start();
                while (reader.getState() == Thread.State.RUNNABLE) {
                    Thread.onSpinWait();
                }
            }
        });
        reader.join();
        assertThat(heard).containsExactly("a", "old");
    }

    @Test
    void refusesADeltaForAnotherVersion() {
        take(pod("ADDED", "a", 5), line("SYNCED", 5));
        String delta = """
                {"type":"DELTA","resource":"pods","object":{"metadata":{"namespace":"default","name":"a"}},
                 "base":%d,"revision":%d,"delta":{"checksum":1,"parts":[[0,%d]]}}""";
        take(delta.formatted(4, 5, 10));
        for (String unfit :
                List.of(delta.formatted(4, 6, 10), delta.formatted(5, 6, 10), delta.formatted(5, 6, 9999))) {
            assertThatThrownBy(() -> take(unfit)).hasCauseInstanceOf(FeedLine.Mismatch.class);
        }
    }

    @Test
    void olderNewsThanWhatIsKnownSayNothing() {
        begin();
        take(pod("ADDED", "a", 5), line("SYNCED", 5));
        listen();
        take(pod("MODIFIED", "a", 4));
        assertThat(heard).containsExactly("ADDED a@5", "synced@5");
    }

    @Test
    void catchesUpOnceEverythingUpToTheCommittedHeadHasBeenTold() {
        committedHead = CompletableFuture.completedFuture(7L);
        CompletableFuture<Long> caughtUp = feed.catchUp().toCompletableFuture();
        begin();
        take(line("HEAD", 9));
        assertThat(caughtUp).as("what exists has not been told").isNotDone();
        take(line("SYNCED", 6));
        assertThat(caughtUp).isCompletedWithValue(7L);
        CompletableFuture<Void> later = feed.await(12).toCompletableFuture();
        take(line("HEAD", 11));
        assertThat(later).isNotDone();
        take(line("HEAD", 12));
        assertThat(later).isCompleted();
        assertThat(feed.head()).isEqualTo(12);
    }

    @Test
    void cannotCatchUpWhileNoControlNodeAnswers() {
        committedHead = CompletableFuture.failedFuture(ApiException.unavailable("nobody", 1));
        assertThatThrownBy(() -> feed.catchUp().toCompletableFuture().join())
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(503));
    }

    @Test
    void takesOlderVersionsFromARestoredCluster() {
        take(pod("ADDED", "back", 9), pod("ADDED", "same", 2), line("SYNCED", 9));
        listen();
        heard.clear();
        session = new FeedSession(feed, _ -> {});
        take(pod("ADDED", "back", 4), pod("ADDED", "same", 2), line("SYNCED", Era.SIZE));
        take(pod("MODIFIED", "back", Era.SIZE + 1), pod("MODIFIED", "back", 4));
        assertThat(heard).containsExactly("MODIFIED back@4", "MODIFIED back@" + (Era.SIZE + 1));
    }
}
