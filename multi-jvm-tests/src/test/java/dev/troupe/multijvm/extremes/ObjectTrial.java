package dev.troupe.multijvm.extremes;

import static dev.troupe.multijvm.extremes.Bodies.NODES;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiPaths;
import dev.troupe.api.Json;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.extremes.Bodies.Body;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * The writes of one object. Each makes one more value extreme, and the next builds on it if it was accepted. Dry runs do so before the object is
 * created, because many fields cannot be changed later.
 */
final class ObjectTrial {
    static final String DRY_RUN = "dry run";

    /** The part of its object that a subresource changes, if that is not the status. */
    private static final Map<String, String> PARTS = Map.of(
            "resize", "/spec/containers/0/resources", "ephemeralcontainers", "/spec/ephemeral", "finalize", "/spec");

    /** Controllers delete such objects when they have ended or expired. */
    private static final Set<String> EXPIRING = Set.of("Pod", "Job", "Event", "PodCertificateRequest", "VolumeCopy");

    private static final int UPDATES = 4;
    private static final int MAX_ATTEMPTS = 40;

    private final ServedKind kind;
    private final String namespace;
    private final BaseObjects bases;
    private final Sender sender;
    private final Tally tally;
    private final Random random;
    private final ExtremeScalars scalars;
    private final ExtremeValues values;

    /** What was sent and accepted so far, without what the cluster has added. */
    private ObjectNode object;

    /** The revision of the last write that was confirmed. */
    private long revision;

    private boolean mayEnd;

    /**
     * An object that was created.
     *
     * @param revision that of its last confirmed write
     * @param mayEnd whether it was deleted, or gives a controller a reason to delete it
     */
    record Created(ServedKind kind, String name, String path, long revision, boolean mayEnd) {}

    ObjectTrial(ServedKind kind, String namespace, BaseObjects bases, Sender sender, Tally tally, Random random) {
        this.kind = kind;
        this.namespace = namespace;
        this.bases = bases;
        this.sender = sender;
        this.tally = tally;
        this.random = random;
        this.scalars = new ExtremeScalars(random);
        this.values = new ExtremeValues(random, kind.kind());
        this.object = bases.of(kind, namespace, "x" + Integer.toHexString(random.nextInt()));
    }

    Optional<Created> run() {
        if (!kind.isStored()) {
            untilAccepted(
                    UPDATES, () -> create(extremeAt(places(object, kind, "")).setIn(object), "create", ""));
            return Optional.empty();
        }
        ObjectNode base = object;
        tryLongName();
        int writes = 2 + places(object, kind, "").size() / 6;
        untilAccepted(writes, this::dryRun);
        if (!create(object, "create", "")) {
            object = base;
            Api.Answer plain = sender.send("POST", kind.collection(namespace), Bodies.json(base));
            if (!Sender.isSuccess(plain)) {
                return Optional.empty();
            }
            confirmed(plain);
        }
        untilAccepted(writes, () -> update("", extremeAt(places(object, kind, ""))));
        kind.subresources().forEach(this::writeSubresource);
        Growth growth = new Growth(values, scalars, patch -> patch("growth", "", Body.of(Growth.JSON_PATCH, patch)));
        growth.atRandom(places(object, kind, ""));
        if (scalars.oneIn(5)) {
            delete();
        }
        return Optional.of(new Created(kind, name(), path(), revision, mayEnd || EXPIRING.contains(kind.kind())));
    }

    private interface Write {
        boolean isAccepted();
    }

    private static void untilAccepted(int minAttempts, Write write) {
        boolean accepted = false;
        for (int i = 0; i < minAttempts || (!accepted && i < MAX_ATTEMPTS); i++) {
            accepted |= write.isAccepted();
        }
    }

    private String name() {
        return Json.text(object.path("metadata"), "name");
    }

    private String path() {
        return kind.collection(namespace) + '/' + ApiPaths.encode(name());
    }

    private List<Place> places(ObjectNode tree, ServedKind of, String prefix) {
        return Place.in(tree, of.schema(), values::mayChange).stream()
                .filter(place -> place.pointer().toString().startsWith(prefix))
                .toList();
    }

    private Place extremeAt(List<Place> places) {
        // An overflow often needs two large numbers.
        List<Place> numbers =
                places.stream().filter(place -> place.field().isNumeric()).toList();
        Place place = scalars.pick(!numbers.isEmpty() && scalars.oneIn(3) ? numbers : places);
        return place.with(values.extreme(place.field(), place.value()));
    }

    private void tryLongName() {
        if (scalars.oneIn(3)) {
            ObjectNode named = object.deepCopy();
            String longName = name() + "n".repeat(Math.max(0, scalars.pick(List.of(52, 63, 253)) - name().length()));
            named.withObjectProperty("metadata").put("name", scalars.oneIn(3) ? name() + " \ud83d\ude80?#" : longName);
            if (create(named, DRY_RUN, "&dryRun=All")) {
                object = named;
            }
        }
    }

    private boolean dryRun() {
        ObjectNode next = extremeAt(places(object, kind, "")).setIn(object);
        boolean accepted = create(next, DRY_RUN, "&dryRun=All");
        if (accepted) {
            object = next;
        }
        return accepted;
    }

    private boolean create(ObjectNode next, String way, String query) {
        return write(way, "POST", kind.collection(namespace) + manager() + query, Bodies.inAnyFormat(next, random));
    }

    private String manager() {
        String name = scalars.pick(List.of("a", "a", "b", "m".repeat(128), "\ud83d\ude80".repeat(32), "\"{\\ "));
        return "?fieldManager=" + ApiPaths.encode(name);
    }

    private boolean update(String subresource, Place change) {
        ObjectNode next = change.setIn(object);
        JsonNode part = change.partOf(next);
        boolean accepted = switch (random.nextInt(5)) {
            case 0 -> replace(subresource, change);
            case 1 -> patch("merge patch", subresource, Body.of("application/merge-patch+json", part));
            case 2 -> patch("strategic patch", subresource, Body.of("application/strategic-merge-patch+json", part));
            case 3 -> {
                boolean isElement = object.at(change.pointer().head()).isArray();
                ArrayNode patch = NODES.arrayNode()
                        .add(Growth.operation(isElement ? "replace" : "add", change.pointer(), change.value()));
                yield patch("JSON patch", subresource, Body.of(Growth.JSON_PATCH, patch));
            }
            default -> {
                String type = "application/apply-patch+yaml";
                Body body = scalars.oneIn(2) ? Body.of(type, next) : Bodies.yaml(type, next);
                yield write("apply", "PATCH", path() + subresource + manager() + "&force=true", body);
            }
        };
        if (accepted) {
            object = next;
        }
        return accepted;
    }

    private boolean replace(String subresource, Place change) {
        // The format is drawn first, so that later requests do not depend on this response.
        Random format = new Random(random.nextLong());
        String target = path() + subresource + manager();
        Api.Answer live = sender.get(path());
        ObjectNode start = Sender.isSuccess(live) ? (ObjectNode) Bodies.read(live.body()) : object;
        return write("update", "PUT", target, Bodies.inAnyFormat(change.setIn(start), format));
    }

    private boolean patch(String way, String subresource, Body body) {
        return write(way, "PATCH", path() + subresource + manager(), body);
    }

    private boolean write(String way, String method, String target, Body body) {
        Api.Answer answer = sender.send(method, target, body);
        boolean accepted = Sender.isSuccess(answer);
        tally.count(kind, way, accepted);
        if (accepted && !way.equals(DRY_RUN) && kind.isStored()) {
            confirmed(answer);
        }
        return accepted;
    }

    private void confirmed(Api.Answer answer) {
        JsonNode metadata = Bodies.read(answer.body()).path("metadata");
        revision = Math.max(revision, metadata.path("resourceVersion").asLong());
        mayEnd |= metadata.has("ownerReferences"); // its owners do not exist
    }

    private void writeSubresource(ServedKind subresource) {
        String suffix = '/' + subresource.resource();
        if (subresource.kind().equals(kind.kind())) {
            String part = PARTS.getOrDefault(subresource.resource(), "/status");
            if (part.equals("/status")) {
                object.withObjectProperty("status");
            }
            for (int i = 0; i < UPDATES && !places(object, kind, part).isEmpty(); i++) {
                update(suffix, extremeAt(places(object, kind, part)));
            }
        } else if (scalars.oneIn(2)) {
            ObjectNode base = bases.of(subresource, namespace, name());
            base.withObjectProperty("metadata").put("name", name());
            ObjectNode body = extremeAt(places(base, subresource, "")).setIn(base);
            String method = subresource.verbs().contains("create") ? "POST" : "PUT";
            write(subresource.resource(), method, path() + suffix, Bodies.inAnyFormat(body, random));
        }
    }

    private void delete() {
        ObjectNode options = NODES.objectNode();
        options.put("gracePeriodSeconds", scalars.pick(List.of(Long.MAX_VALUE, Long.MIN_VALUE, 300_000_000_000L, 0L)));
        options.put("propagationPolicy", scalars.pick(List.of("Orphan", "Foreground", "Background")));
        mayEnd = true;
        write("delete", "DELETE", path(), Bodies.json(options));
    }
}
