package dev.troupe.simulator.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.undoplanner.plan.DataGuard;
import dev.troupe.undoplanner.plan.DeclaredDifferences;
import dev.troupe.undoplanner.plan.Recreation;
import dev.troupe.undoplanner.plan.Step;
import dev.troupe.undoplanner.plan.Timeline;
import dev.troupe.undoplanner.plan.UndoPlanner;
import dev.troupe.undoplanner.plan.UndoSelection;
import java.util.ArrayList;
import java.util.List;

/** Plans undos with the real planner. Each step becomes one request, without the rehearsal and the repetitions of the command. */
final class Undos {
    private final Journal journal;
    private final List<JsonNode> versions = new ArrayList<>();
    private final List<Long> changesOfUsers = new ArrayList<>();

    Undos(Journal journal) {
        this.journal = journal;
        journal.read(this::committed);
    }

    /** The history begins now. */
    void begin() {
        versions.clear();
        changesOfUsers.clear();
        journal.feed().all().values().forEach(object -> versions.add(version(object)));
    }

    private void committed(JournalEntry row) {
        String user = row.event().by().user();
        if (!row.changesOnlyStatus()) {
            versions.add(version(row.object()).put("type", row.type().name()).put("user", user));
            if (user.equals(Users.USER.user())) {
                changesOfUsers.add(row.revision());
            }
        }
    }

    /** A line of {@code /troupe/versions}. */
    private static ObjectNode version(StoredObject object) {
        return Json.object()
                .put("revision", object.revision())
                .put("resource", object.key().resource())
                .put("namespace", object.key().namespace())
                .put("name", object.key().name())
                .set("object", object.tree());
    }

    /** The requests that undo the last changes of users, in their order. */
    List<WriteRequest> plan(int changes, WriteOptions options) {
        if (changesOfUsers.isEmpty()) {
            return List.of();
        }
        long first = changesOfUsers.get(Math.max(0, changesOfUsers.size() - changes));
        UndoSelection selection = new UndoSelection(first - 1, journal.feed().head(), "", null);
        return UndoPlanner.plan(
                        Timeline.of(versions), selection, List.of(), new DataGuard(null, /* deleteData= */ true))
                .steps()
                .stream()
                .map(step -> request(step, options))
                .toList();
    }

    private static WriteRequest request(Step step, WriteOptions options) {
        String uid = step.base().metadata().uid();
        return switch (step.action()) {
            case CREATE -> new WriteRequest.Create(step.key(), Recreation.of(step, true), options);
            case DELETE, REPLACE -> new WriteRequest.Delete(step.key(), null, "Background", uid, null, options);
            case UPDATE -> {
                ObjectNode patch = DeclaredDifferences.patch(step.base().declared(), step.wanted());
                Json.child(patch, "metadata").put("uid", uid);
                yield new WriteRequest.Patch(step.key(), "", WriteRequest.PatchType.MERGE, Json.write(patch), options);
            }
        };
    }
}
