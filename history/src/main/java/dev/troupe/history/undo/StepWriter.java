package dev.troupe.history.undo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.GoDuration;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.apply.FormerManagers;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.api.view.OwnerReferenceView;
import dev.troupe.pki.client.RestResponse;
import dev.troupe.undoplanner.plan.DeclaredDifferences;
import dev.troupe.undoplanner.plan.DeclaredState;
import dev.troupe.undoplanner.plan.Derivation;
import dev.troupe.undoplanner.plan.Recreation;
import dev.troupe.undoplanner.plan.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Carries out steps through the ordinary API. Each write has the object's version as a precondition. If a controller was faster,
 * it reads the object again, and repeats the write unless that would overwrite what the plan has not shown.
 */
final class StepWriter {
    private static final int ATTEMPTS = 20;

    private final UndoApi api;
    private final FormerVolumes volumes;
    private final Duration timeout;
    private final boolean dryRun;

    StepWriter(UndoApi api, FormerVolumes volumes, Duration timeout, boolean dryRun) {
        this.api = api;
        this.volumes = volumes;
        this.timeout = timeout;
        this.dryRun = dryRun;
    }

    /**
     * @param addresses whether a Service asks for its former cluster IP and node ports
     * @param annotations for a new object
     */
    StepResult write(Step step, boolean addresses, Map<String, String> annotations) throws IOException {
        return switch (step.action()) {
            case CREATE -> create(step, addresses, annotations);
            case UPDATE ->
                update(
                        step,
                        step.base().declared(),
                        addresses ? step.wanted() : Recreation.withoutNodePorts(step),
                        true);
            case DELETE -> delete(step);
            case REPLACE -> replace(step, addresses);
        };
    }

    private StepResult create(Step step, boolean addresses, Map<String, String> annotations) throws IOException {
        ObjectNode object = Recreation.of(step, addresses);
        annotations.forEach((name, value) ->
                Json.child(Json.child(object, "metadata"), "annotations").put(name, value));
        String remark = resolveOwners(step, object, Json.object());
        volumes.ask(step, object);
        Optional<String> withheld = dryRun ? Optional.empty() : volumes.release(step);
        if (withheld.isPresent()) {
            return StepResult.refused(withheld.get());
        }
        RestResponse answer = api.recreate(step.key(), step.base().object(), object, dryRun);
        if (answer.ok()) {
            return finish(step, answer.body(), remark);
        }
        if (!Json.text(answer.body(), "reason").equals("AlreadyExists")) {
            return StepResult.refused(answer.message());
        }
        if (dryRun) {
            return StepResult.done("");
        }
        if (Derivation.isProvided(step.key())) {
            return update(step, Json.object().set("metadata", Json.object()), step.wanted(), false);
        }
        RestResponse live = api.get(step.apiVersion(), step.key());
        boolean same = live.ok()
                && !ObjectMetaView.of(live.body()).isTerminating()
                && DeclaredDifferences.alike(DeclaredState.of(step.key(), live.body()), step.wanted());
        // A claim that looks the same has another volume.
        return same && !step.key().resource().equals(Resources.PERSISTENT_VOLUME_CLAIMS)
                ? finish(step, live.body(), remark)
                : StepResult.conflict("created");
    }

    private StepResult update(Step step, JsonNode planned, JsonNode wanted, boolean sameObject) throws IOException {
        for (int attempt = 1; ; attempt++) {
            RestResponse read = api.get(step.apiVersion(), step.key());
            if (!read.ok()) {
                return read.missing() ? StepResult.conflict("deleted") : StepResult.of(read);
            }
            JsonNode live = read.body();
            ObjectMetaView metadata = ObjectMetaView.of(live);
            if (metadata.isTerminating()
                    || (sameObject
                            && !metadata.uid().equals(step.base().metadata().uid()))) {
                return StepResult.conflict("deleted");
            }
            ObjectNode patch = DeclaredDifferences.patch(planned, wanted);
            if (patch.isEmpty()) {
                return finish(step, live, "");
            }
            if (DeclaredDifferences.overwrites(patch, planned, DeclaredState.of(step.key(), live))) {
                return StepResult.conflict("changed");
            }
            keepSystemFinalizers(patch, metadata);
            String remark = resolveOwners(step, patch, live);
            RestResponse answer = api.patch(step.key(), live, patch, dryRun);
            if (answer.status() != UndoApi.CONFLICT || attempt == ATTEMPTS) {
                return answer.ok() ? finish(step, answer.body(), remark) : StepResult.of(answer);
            }
        }
    }

    private StepResult delete(Step step) throws IOException {
        for (int attempt = 1; ; attempt++) {
            RestResponse read = api.get(step.apiVersion(), step.key());
            if (!read.ok()) {
                return read.missing() ? StepResult.done("") : StepResult.of(read);
            }
            ObjectMetaView metadata = ObjectMetaView.of(read.body());
            if (metadata.isTerminating()) {
                return StepResult.done("");
            }
            if (!metadata.uid().equals(step.base().metadata().uid())) {
                return StepResult.conflict("created again");
            }
            if (!DeclaredDifferences.alike(
                    DeclaredState.of(step.key(), read.body()), step.base().declared())) {
                return StepResult.conflict("changed");
            }
            RestResponse answer = api.delete(step.key(), read.body(), dryRun);
            if (answer.status() != UndoApi.CONFLICT || attempt == ATTEMPTS) {
                return answer.ok() || answer.missing() ? StepResult.done("") : StepResult.refused(answer.message());
            }
        }
    }

    /** Tries the creation first, so that nothing is deleted that may not come back. The old object still has its addresses then. */
    private StepResult replace(Step step, boolean addresses) throws IOException {
        StepWriter trial = new StepWriter(api, volumes, timeout, true);
        StepResult result = trial.create(step, false, Map.of());
        result = result.isDone() ? trial.delete(step) : result;
        if (!result.isDone() || dryRun) {
            return result;
        }
        result = deleteMarked(step);
        if (!result.isDone()) {
            return result;
        }
        result = api.waitUntilGone(step, timeout)
                ? create(step, addresses, Map.of())
                : StepResult.refused("its deletion has not finished in " + GoDuration.text(timeout));
        return result.type() == StepResult.Type.REFUSED
                ? StepResult.refused("it was deleted, but not created again: " + result.message())
                : result;
    }

    /** The mark stays in the history, and tells a later run that this deletion is only the first half of a step. */
    private StepResult deleteMarked(Step step) throws IOException {
        StepResult marked = mark(step, DeclaredState.REPLACEMENT);
        if (!marked.isDone()) {
            return marked;
        }
        StepResult result = delete(step);
        if (result.isDone()) {
            return result;
        }
        StepResult unmarked = mark(step, null);
        return unmarked.isDone() ? result : StepResult.refused(result.message() + "; " + unmarked.message());
    }

    private StepResult mark(Step step, @Nullable String value) throws IOException {
        ObjectNode patch = Json.object();
        patch.putObject("metadata").putObject("annotations").put(DeclaredState.UNFINISHED, value);
        RestResponse answer = api.patch(step.apiVersion(), step.key(), patch, false);
        return answer.ok() || answer.missing()
                ? StepResult.done("")
                : StepResult.refused(
                        "cannot write the annotation " + DeclaredState.UNFINISHED + ": " + answer.message());
    }

    /** A second write, because the server gives each field that a write changes to the manager of that write. */
    private StepResult finish(Step step, JsonNode written, String remark) throws IOException {
        JsonNode live = written;
        for (int attempt = 1; !dryRun && FormerManagers.hasBorrowed(live); attempt++) {
            ObjectNode patch = Json.object();
            patch.putObject("metadata").set("managedFields", FormerManagers.returned(live, step.formers()));
            RestResponse answer = api.patch(step.key(), live, patch, false);
            if (answer.ok()) {
                break;
            }
            if (answer.status() == UndoApi.CONFLICT && attempt < ATTEMPTS) {
                RestResponse read = api.get(step.apiVersion(), step.key());
                live = read.ok() ? read.body() : live;
            } else {
                return StepResult.done((remark.isEmpty() ? "" : remark + "; ") + "its fields stay with the manager "
                        + FormerManagers.MANAGER + ": " + answer.message());
            }
        }
        return StepResult.done(remark);
    }

    private static void keepSystemFinalizers(ObjectNode patch, ObjectMetaView live) {
        if (patch.get("metadata") instanceof ObjectNode metadata && metadata.has("finalizers")) {
            List<String> declared = Json.texts(metadata.path("finalizers"));
            ArrayNode all = metadata.putArray("finalizers");
            declared.forEach(all::add);
            live.finalizers().stream().filter(DeclaredState::isSystemFinalizer).forEach(all::add);
        }
    }

    /**
     * Gives owner references the uids that their owners have now. Without an owner, the garbage collector would delete the object
     * at once, so the reference is left out.
     *
     * @param target an object or a patch
     * @return what the user should know; may be empty
     */
    private String resolveOwners(Step step, ObjectNode target, JsonNode live) throws IOException {
        if (!(target.get("metadata") instanceof ObjectNode metadata) || !metadata.has("ownerReferences")) {
            return "";
        }
        List<String> missing = new ArrayList<>();
        ArrayNode resolved = Json.array();
        for (JsonNode reference : metadata.path("ownerReferences")) {
            Optional<ResourceKey> key = api.owner(reference, step.key().namespace());
            RestResponse owner = key.isEmpty() ? null : api.get(Json.text(reference, "apiVersion"), key.get());
            if (owner != null && owner.ok() && !ObjectMetaView.of(owner.body()).isTerminating()) {
                resolved.add(reference
                        .<ObjectNode>deepCopy()
                        .put("uid", ObjectMetaView.of(owner.body()).uid()));
            } else {
                missing.add(Json.text(reference, "kind") + ' ' + Json.text(reference, "name"));
            }
        }
        if (step.key().resource().equals(Resources.PERSISTENT_VOLUME_CLAIMS)) { // its controller is not declared
            ObjectMetaView.of(live).ownerReferences().stream()
                    .filter(OwnerReferenceView::controller)
                    .forEach(owner -> resolved.add(owner.copy()));
        }
        metadata.set("ownerReferences", resolved);
        return missing.isEmpty()
                ? ""
                : "without its owner " + String.join(" and ", missing) + ", which is gone or which you may not read";
    }
}
