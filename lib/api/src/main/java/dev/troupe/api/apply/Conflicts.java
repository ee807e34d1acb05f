package dev.troupe.api.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.ApiException.Cause;
import dev.troupe.api.Json;
import dev.troupe.api.MessageBudget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The fields that an apply would change although other managers own them. */
final class Conflicts {
    private final List<Conflict> conflicts;

    /** The fields of one entry that conflict with the apply. */
    private record Conflict(ManagedEntry entry, ObjectNode fields) {}

    private Conflicts(List<Conflict> conflicts) {
        this.conflicts = conflicts;
    }

    /**
     * @param own the applying manager's entry, which never conflicts
     * @param changed the fields that the apply changes, with the names that they have for an owner
     */
    static Conflicts of(
            List<ManagedEntry> entries, @Nullable ManagedEntry own, Function<ManagedEntry, ObjectNode> changed) {
        List<Conflict> conflicts = new ArrayList<>();
        entries.stream()
                .filter(entry -> entry != own)
                .sorted(Comparator.comparing(ManagedEntry::manager).thenComparing(ManagedEntry.ORDER))
                .forEach(entry -> {
                    ObjectNode common = FieldSets.intersection(entry.fields(), changed.apply(entry));
                    if (!common.isEmpty()) {
                        conflicts.add(new Conflict(entry, common));
                    }
                });
        return new Conflicts(conflicts);
    }

    boolean isEmpty() {
        return conflicts.isEmpty();
    }

    /** All fields in conflict. */
    ObjectNode all() {
        ObjectNode all = Json.object();
        conflicts.forEach(conflict -> FieldSets.add(all, conflict.fields().deepCopy()));
        return all;
    }

    /** Removes the fields from their owners. */
    void resolve() {
        conflicts.forEach(conflict -> FieldSets.remove(conflict.entry().fields(), conflict.fields()));
    }

    /** 409, with kube-apiserver's message. */
    ApiException refusal() {
        List<Cause> causes = new ArrayList<>();
        StringBuilder list = new StringBuilder();
        AtomicInteger count = new AtomicInteger();
        for (Conflict conflict : conflicts) {
            String manager = conflict.entry().display();
            list.append(list.isEmpty() ? "" : "\n")
                    .append("conflicts with ")
                    .append(manager)
                    .append(':');
            FieldSets.forEach(conflict.fields(), new ArrayList<>(), path -> {
                count.incrementAndGet();
                if (list.length() > MessageBudget.MAX_CHARS && !causes.isEmpty()) {
                    return;
                }
                String field = PathElements.display(path);
                list.append("\n- ").append(field);
                causes.add(new Cause("FieldManagerConflict", "conflict with " + manager, field));
            });
        }
        String message = count.get() == 1
                ? "Apply failed with 1 conflict: " + causes.getFirst().message() + ": "
                        + causes.getFirst().field()
                : "Apply failed with " + count + " conflicts: " + list;
        return ApiException.applyConflict(message, causes);
    }
}
