package dev.troupe.node.server;

import dev.troupe.api.Resources;
import dev.troupe.httpserver.Answer;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;

/** The kubelet's response at {@code /pods}: the pods assigned to this node. */
final class KubeletPods {
    private final String node;
    private final ChangeFeed feed;

    KubeletPods(String node, ChangeFeed feed) {
        this.node = node;
        this.feed = feed;
    }

    Answer answer() {
        StringJoiner items =
                new StringJoiner(",", "{\"kind\":\"PodList\",\"apiVersion\":\"v1\",\"metadata\":{},\"items\":[", "]}");
        for (StoredObject pod :
                feed.list(FeedFilter.of(Resources.PODS).onNode(node)).objects()) {
            items.add(new String(pod.json(), StandardCharsets.UTF_8));
        }
        return Answer.json(200, items.toString().getBytes(StandardCharsets.UTF_8));
    }
}
