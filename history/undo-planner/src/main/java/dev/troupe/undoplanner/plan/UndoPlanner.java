package dev.troupe.undoplanner.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.TroupeState;
import dev.troupe.protocol.volume.copy.ReadySnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides what an undo writes. */
public final class UndoPlanner {
    private UndoPlanner() {}

    /** Plans an undo that destroys no data, except that of the selected object. */
    public static UndoPlan plan(
            Map<ResourceKey, Timeline> timelines, UndoSelection selection, List<Exclusion> exclusions) {
        return plan(timelines, selection, exclusions, new DataGuard(selection.object(), /* deleteData= */ false));
    }

    /** @throws IllegalArgumentException if an exclusion matches nothing: a typing error must not delete what was to stay */
    public static UndoPlan plan(
            Map<ResourceKey, Timeline> timelines,
            UndoSelection selection,
            List<Exclusion> exclusions,
            DataGuard guard) {
        for (Exclusion exclusion : exclusions) {
            if (timelines.values().stream().noneMatch(exclusion::matches)) {
                throw new IllegalArgumentException(
                        "--exclude " + exclusion.text() + " matches no object that has changed");
            }
        }
        Attribution attribution = new Attribution(selection, timelines);
        Map<ResourceKey, Step> steps = new TreeMap<>();
        List<Note> notes = new ArrayList<>();
        for (Timeline timeline : timelines.values()) {
            ResourceKey key = timeline.key();
            boolean named = key.equals(selection.object());
            ObjectReversal reversal = new ObjectReversal(timeline, attribution.authors(timeline), notes::add);
            if (!reversal.isConcerned()) {
                continue;
            }
            Optional<String> maker = Derivation.makerOf(key, timeline.present().object());
            if (exclusions.stream().anyMatch(exclusion -> exclusion.matches(timeline))) {
                notes.add(Note.left(key, "it is excluded"));
            } else if (timeline.isDamaged()) {
                notes.add(damaged(key));
            } else if (!named && isGuarded(timeline)) {
                notes.add(leftAlone(key));
            } else if (maker.isEmpty()) {
                reversal.step()
                        .ifPresent(step ->
                                snapshotRule(step, named).ifPresentOrElse(notes::add, () -> steps.put(key, step)));
            } else {
                Optional<Step> edit = edit(timeline, reversal);
                edit.ifPresent(step -> steps.put(key, step));
                if (edit.isEmpty()
                        && (named
                                || (key.resource().equals(Resources.NODES)
                                        && !timeline.present().exists()))) {
                    notes.add(Note.left(key, "it is made by " + maker.get() + "; undo neither creates nor deletes it"));
                }
            }
        }
        keepData(steps, guard, notes);
        keepWhatIsInUse(steps, timelines, notes);
        for (Step step : steps.values()) {
            StatefulClaims.lossOf(step, claim -> steps.containsKey(claim) || stays(timelines.get(claim)))
                    .ifPresent(notes::add);
        }
        return new UndoPlan(
                StepOrder.sorted(steps.values().stream().map(Hazards::named).toList()), notes);
    }

    /** Takes back the change from the first version of one object to the second, and keeps later ones. */
    public static Optional<Step> reverseFirstChange(Timeline timeline, Consumer<Note> notes) {
        if (timeline.isDamaged()) {
            notes.accept(damaged(timeline.key()));
            return Optional.empty();
        }
        List<ChangeAuthor> authors = new ArrayList<>();
        for (ObjectVersion version : timeline.versions()) {
            ChangeAuthor.Role role = authors.size() == 1 ? ChangeAuthor.Role.SELECTED : ChangeAuthor.Role.OTHER;
            authors.add(new ChangeAuthor(role, version.user(), version.revision()));
        }
        ObjectReversal reversal = new ObjectReversal(timeline, authors, notes);
        return reversal.isConcerned() ? reversal.step() : Optional.empty();
    }

    /** Why a step is not taken. A VolumeSnapshot stands for data, which its object cannot bring back. */
    private static Optional<Note> snapshotRule(Step step, boolean named) {
        ResourceKey key = step.key();
        if (!key.resource().equals(ReadySnapshot.RESOURCE) || step.action() == Action.UPDATE) {
            return Optional.empty();
        }
        if (step.action() != Action.DELETE) {
            return Optional.of(Note.lost(key, "creating it again would take a new snapshot under the old name"));
        }
        return named ? Optional.empty() : Optional.of(Note.left(key, "undo deletes a snapshot only if you name it"));
    }

    /**
     * Whether the object is undone only if the user names it: Troupe's own state, and deleted join tokens. Someone who
     * undoes an intruder's changes has often just revoked the intruder's credentials, under the same user name.
     */
    private static boolean isGuarded(Timeline timeline) {
        return TroupeState.contains(timeline.key())
                || (TroupeState.isJoinToken(timeline.key())
                        && !timeline.present().exists());
    }

    private static Note damaged(ResourceKey key) {
        return Note.lost(key, "one of its stored versions cannot be read");
    }

    private static Note leftAlone(ResourceKey key) {
        return Note.left(
                key,
                "it is " + (TroupeState.isJoinToken(key) ? "a deleted token for joining" : "Troupe's own state")
                        + "; to undo its last change, name it: troupe undo " + key.resource() + '/' + key.name()
                        + " -n " + key.namespace());
    }

    private static boolean stays(@Nullable Timeline claim) {
        return claim != null
                && claim.present().exists()
                && StatefulClaims.leavingWith(claim.key(), claim.present().object())
                        .isEmpty();
    }

    /** The step for an object that a controller makes. Only people's edits of the current object are undone. */
    private static Optional<Step> edit(Timeline timeline, ObjectReversal reversal) {
        return timeline.present().exists()
                        && !Derivation.isRecord(timeline.key())
                        && reversal.concernsOnlyPresentObject()
                ? reversal.step().filter(step -> step.action() == Action.UPDATE)
                : Optional.empty();
    }

    private static void keepData(Map<ResourceKey, Step> steps, DataGuard guard, List<Note> notes) {
        for (Step step : List.copyOf(steps.values())) {
            guard.refusal(step).ifPresent(note -> {
                steps.remove(step.key());
                notes.add(note);
            });
        }
    }

    /** A namespace, a definition or an owner is not deleted if it would take objects with it that are to stay. */
    private static void keepWhatIsInUse(
            Map<ResourceKey, Step> steps, Map<ResourceKey, Timeline> timelines, List<Note> notes) {
        Map<String, ResourceKey> deletedByUid = new HashMap<>();
        steps.values().stream()
                .filter(step -> step.action() == Action.DELETE)
                .forEach(step -> deletedByUid.put(step.base().metadata().uid(), step.key()));
        List<Timeline> staying = new ArrayList<>(timelines.values());
        for (int next = 0; next < staying.size(); next++) {
            Timeline timeline = staying.get(next);
            Step own = steps.get(timeline.key());
            if (!isDeclaredAndPresent(timeline) || (own != null && own.action() == Action.DELETE)) {
                continue;
            }
            List<ResourceKey> needed = new ArrayList<>(Derivation.containersOf(timeline.key()));
            JsonNode references =
                    (own == null ? timeline.present().declared() : own.wanted()).at("/metadata/ownerReferences");
            timeline.present().metadata().ownerReferences().stream()
                    .filter(owner -> references
                            .valueStream()
                            .anyMatch(kept -> Json.text(kept, "name").equals(owner.name())))
                    .flatMap(owner -> Stream.ofNullable(deletedByUid.get(owner.uid())))
                    .forEach(needed::add);
            for (ResourceKey key : needed) {
                Step step = steps.get(key);
                if (step != null && step.action() == Action.DELETE) {
                    steps.remove(key);
                    notes.add(Note.conflict(
                            key, "it is not deleted, because it would take " + timeline.key() + " with it"));
                    staying.add(Objects.requireNonNull(timelines.get(key)));
                }
            }
        }
    }

    private static boolean isDeclaredAndPresent(Timeline timeline) {
        return timeline.present().exists()
                && !Derivation.isProvided(timeline.key())
                && Derivation.makerOf(timeline.key(), timeline.present().object())
                        .isEmpty();
    }
}
