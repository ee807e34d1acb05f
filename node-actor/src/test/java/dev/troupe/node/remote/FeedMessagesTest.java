package dev.troupe.node.remote;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.testkit.HttpMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A worker understands the feed of control nodes of other versions. */
class FeedMessagesTest {
    @Test
    void readsOneOfEachLine() throws Exception {
        RemoteFeed feed = new RemoteFeed(() -> CompletableFuture.completedFuture(0L));
        List<String> heard = new ArrayList<>();
        FeedSession session = new FeedSession(feed, _ -> {});
        for (JsonNode line : HttpMessages.sample("feed")) {
            session.take(FeedLine.decode(line.toString()));
            if (line.path("type").asText().equals("SYNCED")) {
                feed.subscribe(FeedFilter.of("pods"), 0, new ChangeFeed.Subscriber() {
                    @Override
                    public void changed(Change change) {
                        heard.add(change.type() + " " + change.object().key() + "@" + change.revision());
                    }

                    @Override
                    public void synced(long revision) {
                        heard.add("synced@" + revision);
                    }
                });
            }
        }
        assertThat(heard)
                .containsExactly(
                        "ADDED pods/default/a@7", "synced@8", "MODIFIED pods/default/a@9", "DELETED pods/default/a@9");
        assertThat(feed.head()).isEqualTo(10);
    }
}
