package dev.troupe.workload.revision.plan;

import dev.troupe.workload.plan.Templates;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The revision of an object's current pod template, and what to change for it.
 *
 * @param adopt orphans that match the owner's selector
 * @param current the newest revision with the current template, null if it must be created
 * @param number the number that the current revision must have: higher than those of all others
 * @param others all other revisions of the owner, oldest first
 */
public record RevisionPlan(List<Revision> adopt, @Nullable Revision current, long number, List<Revision> others) {

    public static RevisionPlan decide(RevisionOwner owner, Collection<Revision> revisions) {
        List<Revision> adopt = new ArrayList<>();
        List<Revision> others = new ArrayList<>();
        Revision current = null;
        String wanted = Templates.digest(owner.template());
        for (Revision revision :
                revisions.stream().sorted(Revision.OLDEST_FIRST).toList()) {
            if (revision.controllerUid().isEmpty()) {
                adopt.add(revision);
            }
            others.add(revision);
            if (revision.stored().is(wanted)) {
                current = revision;
            }
        }
        if (current == null && !others.isEmpty() && owner.has(others.getLast().template())) {
            current = others.getLast();
        }
        others.remove(current);
        long highest = others.isEmpty() ? 0 : others.getLast().number();
        long number = current != null && current.number() > highest ? current.number() : highest + 1;
        return new RevisionPlan(adopt, current, number, others);
    }

    /** Whether the current revision exists and has the highest number. */
    public boolean settled() {
        return adopt.isEmpty() && current != null && current.number() == number;
    }

    /**
     * The oldest revisions beyond the owner's limit.
     *
     * @param inUse the names of revisions that pods still have
     */
    public List<Revision> surplus(RevisionOwner owner, Set<String> inUse) {
        if (owner.limit() < 0) {
            return List.of();
        }
        List<Revision> unused = others.stream()
                .filter(revision -> !inUse.contains(revision.name()))
                .toList();
        return unused.subList(0, Math.max(0, unused.size() - owner.limit()));
    }
}
