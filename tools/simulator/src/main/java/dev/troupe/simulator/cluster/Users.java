package dev.troupe.simulator.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.codec.ManifestDocument;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Creates, changes, scales, drains, deletes and undoes at random, through the admission of any control node. */
final class Users {
    static final UserInfo USER = new UserInfo("user", List.of(UserInfo.MASTERS));

    private static final String STREAM = "users";
    private static final List<ObjectNode> CLUSTER = read("cluster.yaml");
    private static final List<ObjectNode> WORKLOADS = read("workloads.yaml");

    private final World world;
    private final Journal journal;
    private final ControlPlane control;
    private final List<String> nodes;
    private final Undos undos;

    /** A run with a few kinds of workloads changes each of them often. */
    private final List<ObjectNode> chosen;

    Users(World world, Journal journal, ControlPlane control, List<String> nodes) {
        this.world = world;
        this.journal = journal;
        this.control = control;
        this.nodes = nodes;
        this.undos = new Undos(journal);
        this.chosen = WORKLOADS.stream()
                .filter(object ->
                        world.random("chosen/" + name(object).split("-", -1)[0]).nextInt(3) == 0
                                || name(object).equals("first"))
                .toList();
    }

    static List<ObjectNode> read(String file) {
        try (InputStream in = Objects.requireNonNull(Users.class.getResourceAsStream(file))) {
            return ManifestDocument.parse(file, in.readAllBytes()).stream()
                    .map(ManifestDocument::object)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void setUp() {
        setUp(Stream.concat(CLUSTER.stream(), chosen.stream()).toList());
    }

    /** Creates one object after the other. */
    void setUp(List<ObjectNode> objects) {
        CompletionStage<?> last = CompletableFuture.completedFuture(null);
        for (ObjectNode object : objects) {
            last = last.thenCompose(_ -> world.after(Duration.ofMillis(100))).thenRun(() -> create(object));
        }
    }

    void act() {
        ObjectNode object = world.oneOf(chosen, STREAM);
        ResourceKey key = key(object);
        RandomGenerator random = world.random(STREAM);
        if (journal.feed().find(key).isEmpty()) {
            create(object);
            return;
        }
        switch (random.nextInt(11)) {
            case 0, 1 -> {
                if (object.at("/spec/replicas").isInt() && !isGuarded(key)) {
                    patch(key, "{\"spec\":{\"replicas\":" + random.nextInt(5) + "}}");
                }
            }
            case 2, 3 -> {
                if (object.at("/spec/selector/matchLabels").isObject()
                        && object.at("/spec/template").isObject()
                        && !isGuarded(key)) {
                    patch(
                            key,
                            "{\"spec\":{\"template\":{\"metadata\":{\"annotations\":{\"version\":\"" + random.nextInt(3)
                                    + "\"}}}}}");
                }
            }
            case 4, 5 -> {
                if (!isGuarded(key)) {
                    delete(key, random.nextBoolean() ? "Background" : "Foreground");
                }
            }
            case 6, 7 -> deleteAPod();
            case 8 -> drain(world.oneOf(nodes, STREAM));
            case 9 -> undo(1 + random.nextInt(4));
            default -> {
                uncordon();
                editTwice(journal.feed().find(key).orElseThrow());
            }
        }
    }

    /** Two users change the same version of an object. */
    private void editTwice(StoredObject object) {
        AtomicInteger accepted = new AtomicInteger();
        for (ControlNode node : control.nodes().subList(0, 2)) {
            ObjectNode patch = Json.object();
            patch.putObject("metadata")
                    .put("resourceVersion", Long.toString(object.revision()))
                    .putObject("labels")
                    .put("edit", node.name() + '-' + object.revision());
            node.admitted()
                    .write(new WriteRequest.Patch(
                            object.key(), "", WriteRequest.PatchType.MERGE, Json.write(patch), options()))
                    .thenRun(() -> {
                        if (accepted.incrementAndGet() > 1) {
                            world.violated(
                                    "no update is lost", object.key() + " was changed twice at " + object.revision());
                        }
                    });
        }
    }

    /** Changes before now cannot be undone. */
    void forgetHistory() {
        undos.begin();
    }

    /** Any step may be refused, since the cluster goes on meanwhile. */
    private void undo(int changes) {
        ObjectClient objects = world.oneOf(control.nodes(), STREAM).admitted();
        CompletionStage<?> last = CompletableFuture.completedFuture(null);
        for (WriteRequest step : undos.plan(changes, options())) {
            last = last.thenCompose(_ -> objects.write(step)).handle((_, failure) -> {
                world.trace(() -> "the undo of " + step.key() + " gets "
                        + (failure == null
                                ? "done"
                                : ObjectWriter.refusal(failure).getMessage()));
                if (failure == null && step instanceof WriteRequest.Create) {
                    world.reached(RarePath.AN_UNDO_BRINGS_AN_OBJECT_BACK);
                }
                return null;
            });
        }
    }

    /** Only drains disturb what has a budget. */
    private static boolean isGuarded(ResourceKey key) {
        return key.name().equals("guarded");
    }

    private Stream<StoredObject> pods() {
        return journal.all(Resources.PODS).stream()
                .filter(pod -> !pod.key().namespace().equals(Invariants.CALM));
    }

    void deleteAPod() {
        List<StoredObject> pods =
                pods().filter(pod -> !pod.key().name().startsWith("guarded")).toList();
        if (!pods.isEmpty()) {
            delete(world.oneOf(pods, STREAM).key(), "Background");
        }
    }

    void drain(String node) {
        patch(ResourceKey.clusterScoped(Resources.NODES, node), "{\"spec\":{\"unschedulable\":true}}");
        pods().filter(pod -> pod.header().nodeName().equals(node)).forEach(pod -> {
            ObjectNode eviction = Json.object().put("apiVersion", "policy/v1").put("kind", "Eviction");
            eviction.putObject("metadata")
                    .put("name", pod.key().name())
                    .put("namespace", pod.key().namespace());
            send(new WriteRequest.Update(pod.key(), "eviction", eviction, options()));
        });
    }

    void uncordon() {
        nodes.forEach(
                node -> patch(ResourceKey.clusterScoped(Resources.NODES, node), "{\"spec\":{\"unschedulable\":null}}"));
    }

    void create(ObjectNode object) {
        send(new WriteRequest.Create(key(object), object.deepCopy(), options()));
    }

    void patch(ResourceKey key, String json) {
        send(new WriteRequest.Patch(
                key, "", WriteRequest.PatchType.MERGE, json.getBytes(StandardCharsets.UTF_8), options()));
    }

    void delete(ResourceKey key, String propagation) {
        send(new WriteRequest.Delete(key, null, propagation, null, null, options()));
    }

    private void send(WriteRequest request) {
        world.oneOf(control.nodes(), STREAM).admitted().write(request).whenComplete((_, failure) -> {
            if (failure == null) {
                return;
            }
            ApiException refusal = ObjectWriter.refusal(failure);
            world.trace(() -> "the user's write of " + request.key() + " gets " + refusal.code());
            if (refusal.code() == 429) {
                world.reached(RarePath.A_BUDGET_REFUSES_AN_EVICTION);
            } else if (refusal.text().contains("range is full")) { // until the leaks of a fault are repaired
                world.trace(refusal::text);
            } else if (Set.of(400, 422, 500).contains(refusal.code())) {
                world.violated("valid requests are taken", request.key() + ": " + refusal.getMessage());
            }
        });
    }

    private WriteOptions options() {
        return WriteOptions.internal(USER, "kubectl", world.instant());
    }

    private static String name(ObjectNode object) {
        return object.at("/metadata/name").asText();
    }

    private ResourceKey key(ObjectNode object) {
        return journal.parts().kinds().all().stream()
                .filter(kind -> kind.kind().equals(Json.text(object, "kind")))
                .findFirst()
                .orElseThrow()
                .key(object.at("/metadata/namespace").asText(), name(object));
    }
}
