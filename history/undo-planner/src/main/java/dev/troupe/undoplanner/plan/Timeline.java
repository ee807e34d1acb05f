package dev.troupe.undoplanner.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.object.UserInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The versions of the objects with one name, oldest first. A change is identified by the index of the version that it
 * produced, so index 0 is not a change.
 *
 * @param versions at least one
 */
public record Timeline(ResourceKey key, List<ObjectVersion> versions) {

    /** @param lines of {@code /troupe/versions}, without the first */
    public static Map<ResourceKey, Timeline> of(List<JsonNode> lines) {
        Map<ResourceKey, Timeline> timelines = new TreeMap<>();
        for (JsonNode line : lines) {
            ResourceKey key =
                    new ResourceKey(Json.text(line, "resource"), Json.text(line, "namespace"), Json.text(line, "name"));
            List<ObjectVersion> versions =
                    timelines.computeIfAbsent(key, unused -> new Timeline(key, new ArrayList<>())).versions;
            if (versions.isEmpty() && Json.text(line, "type").equals("CREATED")) {
                versions.add(ObjectVersion.NONE);
            }
            versions.add(ObjectVersion.of(key, line));
        }
        return timelines;
    }

    public ObjectVersion at(int index) {
        return versions.get(index);
    }

    public ObjectVersion present() {
        return versions.getLast();
    }

    /** Whether the row of a version is damaged, so that nobody knows what has changed. */
    boolean isDamaged() {
        return versions.stream()
                .anyMatch(version ->
                        UnreadableObjects.isPlaceholder(version.metadata().uid()));
    }

    /** The changes of what is declared. */
    List<Integer> changes() {
        return IntStream.range(1, versions.size())
                .filter(index -> at(index).differsFrom(at(index - 1)))
                .boxed()
                .toList();
    }

    /** Whether a change is a creation or a deletion. */
    boolean changesExistence(int index) {
        return at(index).exists() != at(index - 1).exists();
    }

    /** Whether a person or a tool made a change. A tool's change of an object with a controller is that controller's work. */
    boolean isByPerson(int index) {
        String user = at(index).user();
        return Origin.of(user) == Origin.PERSON
                && !(user.equals(UserInfo.system("add-ons").user()) && at(index).exists()) // applied again anyway
                && !(user.startsWith("system:")
                        && Derivation.controllerOf(key, at(index).object()).isPresent());
    }

    /** Whether it was created or deleted in a period. */
    public boolean changesExistenceIn(UndoSelection period) {
        return changes().stream()
                .anyMatch(index ->
                        changesExistence(index) && period.covers(at(index).revision()));
    }

    /** The revision of the last change by a person, or of the deletion of an object that is gone, whoever carried it out. */
    public Optional<Long> lastChange() {
        return changes().reversed().stream()
                .filter(index -> isByPerson(index) || (!present().exists() && changesExistence(index)))
                .findFirst()
                .map(index -> at(index).revision());
    }

    /** The revision of the last selected change; 0 if there is none. */
    public long lastChangeIn(UndoSelection selection) {
        return changes().stream()
                .filter(index -> isByPerson(index) && selection.covers(key, at(index)))
                .mapToLong(index -> at(index).revision())
                .max()
                .orElse(0);
    }

    /** Whether an undo has made this deletion in order to create the object again: its user had marked the object so. */
    boolean isReplacement(int deletion) {
        return versions.subList(0, deletion).reversed().stream()
                .takeWhile(version -> version.exists()
                        && version.metadata()
                                .annotation(DeclaredState.UNFINISHED)
                                .equals(DeclaredState.REPLACEMENT))
                .reduce((later, earlier) -> earlier)
                .filter(marked -> marked.user().equals(at(deletion).user()))
                .isPresent();
    }

    /** The revision of a deletion whose undo has created this object again, but has not come to its end. */
    public Optional<Long> unfinishedDeletion() {
        String mark = present().metadata().annotation(DeclaredState.UNFINISHED);
        List<Integer> changes = changes().stream().filter(this::isByPerson).toList();
        boolean untouched = present().exists() && !changes.isEmpty() && changesExistence(changes.getLast());
        return untouched && mark.matches("\\d{1,18}") ? Optional.of(Long.parseLong(mark)) : Optional.empty();
    }
}
