package dev.troupe.history.undo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.apiserver.table.Age;
import dev.troupe.history.undo.plan.Action;
import dev.troupe.history.undo.plan.Exclusion;
import dev.troupe.history.undo.plan.Note;
import dev.troupe.history.undo.plan.Step;
import dev.troupe.history.undo.plan.UndoPlan;
import dev.troupe.pki.client.RestResponse;
import dev.troupe.protocol.volume.LocalVolumes;
import dev.troupe.protocol.volume.VolumeAnnotations;
import dev.troupe.protocol.volume.copy.ReadySnapshot;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The part of an undo that concerns the data of volumes. Only a request with {@code --to} has one. */
final class UndoVolumes {
    /** Stands for the data of a claim in a plan, which may also have a step for the claim itself. */
    private static final String DATA = "volumes";

    private final UndoApi api;
    private final UndoRequest request;
    private final String namespace;
    private final Instant moment;
    private final boolean wanted;
    private final List<JsonNode> claims = new ArrayList<>();
    private final List<JsonNode> snapshots = new ArrayList<>();
    private final List<DataStep> steps = new ArrayList<>();
    private final List<VolumeRevert> reverts = new ArrayList<>();
    private final List<Note> notes = new ArrayList<>();

    /** For the user. They change with time, so a confirmation does not cover them. */
    private final List<String> ages = new ArrayList<>();

    /** Why the snapshots could not be listed; empty if they were. */
    private String refusal = "";

    private record DataStep(ResourceKey key, VolumeRevert revert, String snapshot, List<String> warnings) {}

    /** Reads the claims that the request may concern, and their snapshots. */
    UndoVolumes(UndoApi api, UndoRequest request, UndoHistory history, Instant moment) throws IOException {
        this.api = api;
        this.request = request;
        this.namespace = history.namespace();
        this.moment = moment;
        ResourceKey object = history.selection().object();
        boolean isClaim = object != null && isClaim(object);
        if (request.volumes() && object != null && !isClaim) {
            throw ApiException.badRequest("--volumes is for a namespace; for one volume, name its claim as pvc/NAME");
        }
        this.wanted = request.to() != null && (isClaim || request.volumes());
        if (wanted || (request.to() != null && object == null)) {
            read(object == null ? "" : object.name());
        }
    }

    private static boolean isClaim(ResourceKey key) {
        return key.resource().equals(Resources.PERSISTENT_VOLUME_CLAIMS);
    }

    /** @param claim empty for all */
    private void read(String claim) throws IOException {
        RestResponse listed = api.list(ReadySnapshot.API_VERSION, ReadySnapshot.RESOURCE, namespace);
        refusal = listed.ok() || listed.missing() ? "" : listed.message();
        listed.body().path("items").forEach(snapshots::add);
        if (!wanted && snapshots.isEmpty()) {
            return;
        }
        RestResponse found = claim.isEmpty()
                ? api.list("v1", Resources.PERSISTENT_VOLUME_CLAIMS, namespace)
                : api.get("v1", new ResourceKey(Resources.PERSISTENT_VOLUME_CLAIMS, namespace, claim));
        if (found.ok()) {
            claims.addAll(
                    claim.isEmpty() ? found.body().path("items").valueStream().toList() : List.of(found.body()));
        } else if (wanted && !found.missing()) {
            throw ApiException.fromStatus(found.body());
        }
    }

    /** Whether an exclusion names a volume, or its claim, which need not have changed. */
    boolean knows(Exclusion exclusion) {
        return wanted && claims.stream().anyMatch(claim -> excludes(exclusion, ObjectMetaView.of(claim)));
    }

    private boolean excludes(Exclusion exclusion, ObjectMetaView claim) {
        return exclusion.matches(key(DATA, claim), "Volume")
                || exclusion.matches(key(Resources.PERSISTENT_VOLUME_CLAIMS, claim), "PersistentVolumeClaim");
    }

    private ResourceKey key(String resource, ObjectMetaView claim) {
        return new ResourceKey(resource, namespace, claim.name());
    }

    /** @param run tells this undo from all others, also from a later one with the same options */
    void plan(UndoPlan objects, String run, Instant now) throws IOException {
        for (JsonNode claim : claims) {
            ObjectMetaView metadata = ObjectMetaView.of(claim);
            ResourceKey own = key(Resources.PERSISTENT_VOLUME_CLAIMS, metadata);
            boolean leaves = metadata.isTerminating()
                    || objects.steps().stream()
                            .anyMatch(step ->
                                    step.action() == Action.DELETE && step.key().equals(own));
            if (leaves || claim.at("/spec/volumeName").asText().isEmpty()) {
                continue;
            }
            if (request.exclusions().stream().anyMatch(exclusion -> excludes(exclusion, metadata))) {
                if (wanted) {
                    notes.add(Note.left(key(DATA, metadata), "it is excluded"));
                }
            } else if (wanted) {
                plan(
                        claim,
                        VolumeRevert.of(api, metadata, run, !request.resume().isEmpty()),
                        now);
            } else {
                usable(claim).ifPresent(snapshot -> ages.add(describe(metadata, "could go", snapshot, now)));
            }
        }
        for (Step step : objects.steps()) {
            if (wanted && step.action() == Action.CREATE && isClaim(step.key())) {
                ResourceKey key = key(DATA, step.base().metadata());
                ReadySnapshot.last(step.base().object(), snapshots, moment)
                        .ifPresent(snapshot -> notes.add(Note.left(key, ofEarlierClaim(snapshot))));
            }
        }
        if (!wanted && !ages.isEmpty()) {
            ages.add("This undo leaves the data of volumes as it is. To put that back too, add --volumes.");
        }
    }

    private void plan(JsonNode claim, VolumeRevert revert, Instant now) throws IOException {
        ObjectMetaView metadata = ObjectMetaView.of(claim);
        ResourceKey key = key(DATA, metadata);
        Optional<ReadySnapshot> snapshot = usable(claim);
        reverts.add(revert);
        if (revert.hasSucceeded()) {
            notes.add(Note.left(key, "this undo has already put back the snapshot " + revert.snapshot()));
        } else if (!revert.snapshot().isEmpty()) {
            String waits = "its data is already being replaced with the snapshot " + revert.snapshot();
            steps.add(new DataStep(key, revert, revert.snapshot(), List.of(waits)));
        } else if (snapshot.isPresent()) {
            String name = snapshot.get().name();
            ages.add(describe(metadata, "goes", snapshot.get(), now));
            List<String> warnings = new ArrayList<>(List.of("stops its pods, and replaces its data with the snapshot "
                    + name + " of " + snapshot.get().time() + "; a new snapshot keeps the present data"));
            revert.start(name, true).ifPresent(why -> warnings.add("the cluster would refuse this now: " + why));
            steps.add(new DataStep(key, revert, name, warnings));
        } else {
            notes.add(Note.lost(key, "its data stays as it is, because " + obstacle(claim)));
        }
    }

    private Optional<ReadySnapshot> usable(JsonNode claim) {
        return ReadySnapshot.last(claim, snapshots, moment)
                .filter(snapshot -> isLocal(claim) && !snapshot.isOfEarlierClaim(claim));
    }

    /** The caller may not read PersistentVolumes. The operation refuses the others that are not local. */
    private static boolean isLocal(JsonNode claim) {
        String provisioner = ObjectMetaView.of(claim).annotation(VolumeAnnotations.PROVISIONER);
        return provisioner.isEmpty() || provisioner.equals(LocalVolumes.DRIVER);
    }

    private String obstacle(JsonNode claim) {
        if (!isLocal(claim)) {
            return "undo can replace only the data of local volumes";
        }
        if (!refusal.isEmpty()) {
            return "its snapshots cannot be listed: " + refusal;
        }
        return "the claim has no ready snapshot from before that moment"
                + ReadySnapshot.last(claim, snapshots, moment)
                        .map(other -> "; " + ofEarlierClaim(other))
                        .orElse("");
    }

    private static String ofEarlierClaim(ReadySnapshot snapshot) {
        return "the snapshot " + snapshot.name() + " is of a deleted claim with this name, and is not used. To read it,"
                + " create a claim that has it as its dataSource";
    }

    private String describe(ObjectMetaView claim, String verb, ReadySnapshot snapshot, Instant now) {
        return "The data of pvc/%s %s back to the snapshot %s, which is %s old and was taken %s before that moment."
                .formatted(
                        claim.name(),
                        verb,
                        snapshot.name(),
                        Age.shortened(Duration.between(snapshot.time(), now)),
                        Age.shortened(Duration.between(snapshot.time(), moment)));
    }

    /** Whether the request asks for data. */
    boolean isWanted() {
        return wanted;
    }

    /** Whether this run replaces data, or has done so before it was interrupted. */
    boolean touchesData() {
        return !steps.isEmpty() || reverts.stream().anyMatch(VolumeRevert::hasSucceeded);
    }

    List<Note> notes() {
        return notes;
    }

    /** Starts all operations before it waits, so that a pod with several volumes need not stop for each. */
    void write(BiConsumer<ResourceKey, StepResult> written, Consumer<String> progress) throws IOException {
        List<DataStep> started = new ArrayList<>();
        for (DataStep step : steps) {
            step.revert
                    .start(step.snapshot, false)
                    .ifPresentOrElse(why -> written.accept(step.key, StepResult.refused(why)), () -> started.add(step));
        }
        for (DataStep step : started) {
            written.accept(step.key, step.revert.await(request.timeout(), progress));
        }
    }

    /** For each claim whose data was replaced, the moment whose last snapshot has that data. */
    Map<String, Instant> waysBack() throws IOException {
        Map<String, Instant> moments = new LinkedHashMap<>();
        for (VolumeRevert revert : reverts) {
            revert.safetySnapshot().ifPresent(snapshot -> moments.put(revert.claim(), snapshot.time()));
        }
        return moments;
    }

    /** Adds steps like those for objects, so that a client of an earlier version also shows them and asks. */
    void addTo(ObjectNode report, Map<ResourceKey, StepResult> results) {
        ages.forEach(line -> report.withArray("snapshots").add(line));
        for (DataStep step : steps) {
            ObjectNode line = UndoReport.add(report.withArray("steps"), step.key)
                    .put("action", "revert")
                    .put("snapshot", step.snapshot);
            line.set("users", Json.array());
            line.set("fields", Json.array());
            step.warnings.forEach(line.putArray("warnings")::add);
            UndoReport.addResult(line, step.key, results);
        }
    }
}
