package dev.troupe.apiserver.gateway;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.watch.WatchQueue;
import dev.troupe.authentication.RevocationList;
import dev.troupe.httpserver.EventLoop;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.join.CaRotationKeys;
import dev.troupe.protocol.network.BgpPeers;
import dev.troupe.protocol.network.ClusterNetwork;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.protocol.node.GatewayPaths;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodObjectReferences;
import dev.troupe.protocol.pod.PublishedTokenKeys;
import dev.troupe.protocol.trace.Tracing;
import io.fabric8.kubernetes.api.model.Pod;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The feed for one worker. It contains its Node object, its ResourceSlices and its pods, and the ConfigMaps and Secrets to which these
 * refer, always before the pod that needs them. It also contains the data to reach pods of other nodes, all Services,
 * all Ingresses and Gateways with the certificate Secrets of those that Troupe serves, the objects for network policies, and the
 * revoked certificates. All methods except {@link #open} and {@link #requestHead} run on the event loop.
 */
final class NodeFeedStream {
    private static final int CHUNK_BYTES = 256 * 1024;
    /** The interval of heartbeats to the worker. */
    private static final int HEAD_MILLIS = 1000;

    /** Resources that every node needs completely: for the routing of Services, for DNS, and for network policies. */
    private static final List<String> WHOLE = List.of(
            Resources.SERVICES,
            Resources.ENDPOINT_SLICES,
            Resources.SERVICE_CIDRS,
            Resources.IP_ADDRESS_POOLS,
            Resources.BGP_PEERS,
            Resources.NETWORK_POLICIES,
            Resources.INGRESS_CLASSES,
            Resources.INGRESSES,
            Gateways.CLASSES,
            Gateways.GRANTS,
            Gateways.GATEWAYS,
            Gateways.HTTP_ROUTES,
            Gateways.GRPC_ROUTES);

    /** The node's own port must refuse revoked certificates too, its pods need tokens with a valid signature, and it follows rotations of the CA and changes of the network. */
    private static final List<ResourceKey> FOR_ALL =
            List.of(RevocationList.KEY, PublishedTokenKeys.KEY, CaRotationKeys.CONFIG_MAP, ClusterNetwork.CONFIG_MAP);

    /**
     * The number of subscriptions: these resources, namespaces, other nodes' pods, its own pods and slices, and nodes. The initial
     * state is complete when all of them have been sent.
     */
    private static final int COLLECTIONS = WHOLE.size() + 5;

    private final Context context;
    private final HttpServerResponse response;
    private final ChangeFeed feed;
    private final String node;
    private final PeerPodProjection peers;
    private final WatchQueue queue;
    private final Consumer<NodeFeedStream> ended;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final NodeObjectGraph needs = new NodeObjectGraph();
    private final List<ChangeFeed.Subscription> subscriptions = new ArrayList<>();
    private volatile boolean closed;
    private int synced;
    /** The needs of all Gateways reflect the classes and grants up to this revision. */
    private long gatewaysCheckedAt = -1;

    private long headTimer = -1;

    /**
     * @param ended runs once, at the end of the stream
     */
    NodeFeedStream(
            RequestContext requestContext,
            ChangeFeed feed,
            String node,
            PeerPodProjection peers,
            int queueEvents,
            Consumer<NodeFeedStream> ended) {
        this.context = requestContext.context();
        this.response = requestContext.request().response();
        this.feed = feed;
        this.node = node;
        this.peers = peers;
        this.ended = ended;
        this.queue = new WatchQueue(queueEvents, this::wake);
        // Register this first: later the client may already have disconnected.
        response.closeHandler(gone -> close());
        response.exceptionHandler(failure -> close());
    }

    /** Starts the stream; may run on any thread. */
    void open() {
        EventLoop.run(context, () -> {
            if (closed) {
                ended.accept(this);
                return;
            }
            response.setChunked(true).putHeader("Content-Type", "application/json");
            response.drainHandler(drained -> drain());
            response.writeHead();
            headTimer = context.owner().setPeriodic(HEAD_MILLIS, timer -> requestHead());
        });
        needs.learn(FOR_ALL.toString(), Set.copyOf(FOR_ALL));
        long head = feed.head();
        for (String resource : List.of(Resources.CONFIG_MAPS, Resources.SECRETS)) {
            add(feed.subscribe(FeedFilter.of(resource), head, change -> {
                if (needs.isNeeded(change.object().key())) {
                    queue.changed(change);
                }
            }));
        }
        FOR_ALL.forEach(key ->
                feed.find(key).ifPresent(map -> queue.changed(new Change(Change.Type.ADDED, map, null))));
        for (String resource : WHOLE) {
            add(feed.subscribe(FeedFilter.of(resource), 0, queue));
        }
        add(feed.subscribe(FeedFilter.of(Resources.NAMESPACES), 0, new PeerPodFilter(peers, queue)));
        add(feed.subscribe(
                FeedFilter.of(Resources.PODS).matching(this::isElsewhere), 0, new PeerPodFilter(peers, queue)));
        add(feed.subscribe(FeedFilter.of(Resources.PODS).onNode(node), 0, queue));
        add(feed.subscribe(FeedFilter.of(Resources.RESOURCE_SLICES).onNode(node), 0, queue));
        ChangeFeed.Subscription nodes = feed.subscribe(FeedFilter.of(Resources.NODES), 0, new NodeFilter(node, queue));
        add(nodes);
        nodes.requestBookmark();
    }

    private boolean isElsewhere(StoredObject pod) {
        return !pod.header().nodeName().isEmpty() && !pod.header().nodeName().equals(node);
    }

    private void add(ChangeFeed.Subscription subscription) {
        synchronized (subscriptions) {
            if (!closed) {
                subscriptions.add(subscription);
                return;
            }
        }
        subscription.close();
    }

    /** Sends the worker the feed's revision after all changes up to it; may run on any thread. */
    void requestHead() {
        synchronized (subscriptions) {
            if (!closed && !subscriptions.isEmpty()) {
                subscriptions.getLast().requestBookmark();
            }
        }
    }

    private void wake() {
        if (scheduled.compareAndSet(false, true)) {
            EventLoop.run(context, () -> {
                scheduled.set(false);
                drain();
            });
        }
    }

    private void drain() {
        if (closed) {
            return;
        }
        if (queue.overflowed()) {
            close();
            response.end();
            return;
        }
        while (!closed && !response.writeQueueFull() && !queue.isEmpty()) {
            Buffer out = Buffer.buffer();
            WatchQueue.Item item;
            while (out.length() < CHUNK_BYTES && (item = queue.poll()) != null) {
                append(out, item);
            }
            if (out.length() > 0) {
                response.write(out);
            }
        }
    }

    private void append(Buffer out, WatchQueue.Item item) {
        switch (item) {
            case WatchQueue.Item.Event(Change change) -> {
                switch (change.object().key().resource()) {
                    case Resources.PODS -> {
                        if (isElsewhere(change.object())) {
                            line(out, change.type(), change.object());
                        } else {
                            appendPod(out, change);
                        }
                    }
                    case Resources.CONFIG_MAPS, Resources.SECRETS -> {
                        if (needs.isNeeded(change.object().key())) {
                            line(out, change.type(), change.object());
                        }
                    }
                    case Resources.NODES -> {
                        if (change.object().key().name().equals(node)) {
                            appendBgpPasswords(out);
                        }
                        line(out, change.type(), NodeFilter.toldTo(node, change.object()));
                    }
                    case Resources.BGP_PEERS -> {
                        appendBgpPasswords(out);
                        line(out, change.type(), change.object());
                    }
                    case Resources.INGRESSES -> {
                        appendSecrets(out, change.object().key());
                        line(out, change.type(), change.object());
                    }
                    case Resources.INGRESS_CLASSES -> {
                        // Send these before the class, so that a node never receives an Ingress class without its
                        // Secrets.
                        feed.list(FeedFilter.of(Resources.INGRESSES))
                                .objects()
                                .forEach(ingress -> appendSecrets(out, ingress.key()));
                        line(out, change.type(), change.object());
                    }
                    case Gateways.CLASSES, Gateways.GRANTS, Gateways.GATEWAYS -> appendGateway(out, change);
                    default -> line(out, change.type(), change.object());
                }
            }
            case WatchQueue.Item.Bookmark(long revision, boolean initial) -> {
                synced += initial ? 1 : 0;
                if (synced >= COLLECTIONS) {
                    String type = initial ? GatewayPaths.SYNCED_LINE : GatewayPaths.HEAD_LINE;
                    line(out, Json.object().put("type", type).put("revision", revision));
                }
            }
        }
    }

    private void appendPod(Buffer out, Change change) {
        StoredObject pod = change.object();
        String uid = pod.header().uid();
        if (change.type() == Change.Type.DELETED) {
            line(out, change.type(), pod);
            needs.forget(uid).forEach(key -> forgotten(out, key));
            return;
        }
        Set<ResourceKey> added = needs.learn(uid, PodObjectReferences.of(pod.as(Pod.class)));
        // Read the object only after its changes pass the filter, so that none is missed.
        added.forEach(key -> feed.find(key).ifPresent(object -> line(out, Change.Type.ADDED, object)));
        line(out, change.type(), pod);
    }

    /** Sends the certificate Secrets of the current Ingress; removes those that no Ingress uses any more. */
    private void appendSecrets(Buffer out, ResourceKey key) {
        Set<ResourceKey> wanted = feed.find(key)
                .map(StoredObject::tree)
                .filter(tree -> IngressClasses.isOurs(tree, feed))
                .map(IngressClasses::secrets)
                .orElse(Set.of());
        appendNeeds(out, key, wanted);
    }

    /** Only those of the peers that select the node. */
    private void appendBgpPasswords(Buffer out) {
        appendNeeds(out, ResourceKey.clusterScoped(Resources.NODES, node), BgpPeers.secretsOf(node, feed));
    }

    /** A class or a grant can change what any Gateway may use. One look at all of them covers the changes that wait. */
    private void appendGateway(Buffer out, Change change) {
        ResourceKey changed = change.object().key();
        List<ResourceKey> gateways = List.of();
        if (changed.resource().equals(Gateways.GATEWAYS)) {
            gateways = List.of(changed);
        } else if (change.revision() > gatewaysCheckedAt) {
            ChangeFeed.Listing all = feed.list(FeedFilter.of(Gateways.GATEWAYS));
            gatewaysCheckedAt = all.revision();
            gateways = all.objects().stream().map(StoredObject::key).toList();
        }
        for (ResourceKey key : gateways) {
            appendNeeds(
                    out,
                    key,
                    feed.find(key).map(gateway -> Gateways.needs(gateway, feed)).orElse(Set.of()));
        }
        line(out, change.type(), change.object());
    }

    private void appendNeeds(Buffer out, ResourceKey user, Set<ResourceKey> wanted) {
        needs.learn(user.toString(), wanted)
                .forEach(key -> feed.find(key).ifPresent(object -> line(out, Change.Type.ADDED, object)));
        needs.keep(user.toString(), wanted).forEach(key -> forgotten(out, key));
    }

    private static void line(Buffer out, Change.Type type, StoredObject object) {
        String cause = Tracing.causeOf(object.revision());
        out.appendString("{\"type\":\"" + type + "\",\"resource\":\""
                        + object.key().resource() + "\",\"object\":")
                .appendBytes(object.json())
                .appendString(cause == null ? "}\n" : ",\"traceparent\":\"" + cause + "\"}\n");
    }

    /** Reports an object that no pod of the node needs any more. */
    private static void forgotten(Buffer out, ResourceKey key) {
        ObjectNode line = Json.object().put("type", Change.Type.DELETED.name()).put("resource", key.resource());
        line.putObject("object")
                .putObject("metadata")
                .put("namespace", key.namespace())
                .put("name", key.name());
        line(out, line);
    }

    private static void line(Buffer out, ObjectNode line) {
        out.appendBytes(Json.write(line)).appendString("\n");
    }

    private void close() {
        if (closed) {
            return;
        }
        synchronized (subscriptions) {
            closed = true;
            subscriptions.forEach(ChangeFeed.Subscription::close);
            subscriptions.clear();
        }
        context.owner().cancelTimer(headTimer);
        ended.accept(this);
    }
}
