package dev.troupe.ingresscontrollers.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.ingresscontrollers.ingress.plan.IngressStatus;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.routes.ingress.IngressProblems;
import dev.troupe.routes.ingress.IngressProblems.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Writes into each Ingress of Troupe's class where it is served: the addresses of the {@link IngressService}, or else
 * those of all ready nodes. What cannot be served gets an event when it appears.
 */
public final class IngressStatusController implements Reconciler<ResourceKey> {
    private static final List<FeedFilter> WATCHED = Stream.of(
                    Resources.NODES, Resources.INGRESS_CLASSES, Resources.SERVICES, Resources.INGRESSES)
            .map(FeedFilter::of)
            .toList();

    private final Controller.Context parts;
    private final ObjectWriter writer;
    private final IngressService service;
    private final Map<String, List<String>> addressesOfNode = new HashMap<>();
    private final Map<ResourceKey, List<Problem>> reported = new HashMap<>();

    /** Runs once in a cluster. */
    public static Behavior<ReconcileLoop.Message> create(Controller.Context parts) {
        return Behaviors.setup(actor -> ReconcileLoop.create(parts, new IngressStatusController(parts)));
    }

    private IngressStatusController(Controller.Context parts) {
        this.parts = parts;
        this.writer = new ObjectWriter(parts, "ingress-status-controller");
        this.service = new IngressService(parts.feed(), writer);
    }

    @Override
    public List<FeedFilter> watched() {
        return Stream.concat(WATCHED.stream(), Stream.of(IngressService.SLICES)).toList();
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        ResourceKey key = change.object().key();
        if (key.resource().equals(Resources.INGRESSES)) {
            if (change.type() != Change.Type.MODIFIED) {
                reported.remove(key);
            }
            queue.accept(key);
        } else if (key.resource().equals(Resources.ENDPOINT_SLICES)) {
            queue.accept(IngressService.KEY);
        } else if (key.resource().equals(Resources.SERVICES) && !key.equals(IngressService.KEY)) {
            FeedFilter neighbours = FeedFilter.of(Resources.INGRESSES).inNamespace(key.namespace());
            parts.feed().list(neighbours).objects().forEach(each -> queue.accept(each.key()));
        } else if (!key.resource().equals(Resources.NODES) || nodeChanged(change)) {
            queue.accept(IngressService.KEY);
            parts.feed().list(FeedFilter.of(Resources.INGRESSES)).objects().forEach(each -> queue.accept(each.key()));
        }
    }

    /** Whether the addresses of ready nodes, or their ports, have changed. */
    private boolean nodeChanged(Change change) {
        String name = change.object().key().name();
        List<String> now = change.type() == Change.Type.DELETED
                ? List.of()
                : IngressStatus.addresses(change.object().asNode());
        List<String> before = now.isEmpty() ? addressesOfNode.remove(name) : addressesOfNode.put(name, now);
        return service.nodeChanged(change) || !now.equals(before == null ? List.of() : before);
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        if (key.equals(IngressService.KEY)) {
            return service.reconcile();
        }
        StoredObject ingress = parts.feed().find(key).orElse(null);
        if (ingress == null || ingress.header().terminating()) {
            return ReconcileResult.nothing();
        }
        report(ingress);
        ObjectNode tree = ingress.tree();
        if (!IngressClasses.isOurs(tree, parts.feed())) {
            return ReconcileResult.nothing(); // another controller serves it, and writes its status
        }
        TreeSet<String> all = new TreeSet<>(service.addresses());
        if (all.isEmpty()) {
            addressesOfNode.values().forEach(all::addAll);
        }
        ArrayNode wanted = IngressStatus.of(all);
        JsonNode present = tree.at("/status/loadBalancer/ingress");
        if (present.equals(wanted) || (wanted.isEmpty() && present.isMissingNode())) {
            return ReconcileResult.nothing();
        }
        ObjectNode patch = Json.object();
        Json.child(Json.child(patch, "status"), "loadBalancer").set("ingress", wanted);
        return ReconcileResult.of(writer.status(key, patch));
    }

    private void report(StoredObject ingress) {
        List<Problem> now = IngressProblems.of(ingress.view(), ingress.key().namespace(), parts.feed());
        List<Problem> before = reported.put(ingress.key(), now);
        for (Problem problem : now) {
            if (before == null || !before.contains(problem)) {
                parts.events().record(ingress, "", "Warning", problem.reason(), problem.message(), "ingress");
            }
        }
    }
}
