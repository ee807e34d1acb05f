package dev.troupe.apiserver.audit;

import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which requests are logged, and how much of them. The first matching rule decides.
 *
 * @param omitStages the stages without events, in addition to those of the rule
 * @param omitManagedFields the default for rules without this field
 * @see <a href="https://kubernetes.io/docs/reference/config-api/apiserver-audit.v1/">Kubernetes' audit configuration</a>
 */
public record AuditPolicy(List<AuditRule> rules, Set<Stage> omitStages, boolean omitManagedFields) {
    public AuditPolicy {
        rules = List.copyOf(rules);
        omitStages = Set.copyOf(omitStages);
    }

    /** What to log of a request. */
    public record Decision(Level level, Set<Stage> omitStages, boolean omitManagedFields) {}

    /** @param user the caller, or null if the credentials are invalid; rules for users or groups do not match then */
    public Decision decide(@Nullable UserInfo user, RequestInfo info) {
        for (AuditRule rule : rules) {
            if (rule.matches(user, info)) {
                Boolean omit = rule.omitManagedFields();
                return new Decision(
                        rule.level(), union(omitStages, rule.omitStages()), omit == null ? omitManagedFields : omit);
            }
        }
        return new Decision(Level.NONE, omitStages, omitManagedFields);
    }

    private static Set<Stage> union(Set<Stage> some, Set<Stage> others) {
        if (some.isEmpty() || others.isEmpty()) {
            return some.isEmpty() ? others : some;
        }
        EnumSet<Stage> all = EnumSet.copyOf(some);
        all.addAll(others);
        return all;
    }
}
