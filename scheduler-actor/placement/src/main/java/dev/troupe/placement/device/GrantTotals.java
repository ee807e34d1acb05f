package dev.troupe.placement.device;

import dev.troupe.api.quantity.Quantity;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The sum of all grants for each device, so that no decision has to read the claims. For one thread. */
final class GrantTotals {
    private final Map<DeviceId, Use> uses = new HashMap<>();

    private static final class Use {
        int holders;
        int exclusive;
        final Map<String, Quantity> consumed = new HashMap<>();
    }

    void add(Grant grant) {
        Use use = uses.computeIfAbsent(grant.device(), missing -> new Use());
        use.holders++;
        use.exclusive += grant.shared() ? 0 : 1;
        grant.consumed().forEach((name, amount) -> use.consumed.merge(name, amount, Quantity::add));
    }

    void remove(Grant grant) {
        Use use = Objects.requireNonNull(uses.get(grant.device()));
        use.exclusive -= grant.shared() ? 0 : 1;
        grant.consumed().forEach((name, amount) -> use.consumed.merge(name, amount, Quantity::subtract));
        if (--use.holders == 0) {
            uses.remove(grant.device());
        }
    }

    /** Whether no further claim can have the device, whatever it asks for. */
    boolean isTaken(OfferedDevice device) {
        Use use = uses.get(device.id());
        return use != null && (use.exclusive > 0 || !device.isShareable());
    }

    /**
     * Whether more is given out than exists: the device itself, one of its capacities, or a counter that it needs.
     *
     * @param pool null if its driver offers it no longer
     */
    boolean isOvercommitted(DeviceId id, @Nullable Pool pool) {
        Use use = uses.get(id);
        if (use != null && use.exclusive > 0 && use.holders > 1) {
            return true;
        }
        OfferedDevice device = pool == null ? null : pool.device(id.name());
        if (use == null || pool == null || device == null) {
            return false;
        }
        for (Map.Entry<String, Quantity> consumed : use.consumed.entrySet()) {
            Capacity capacity = device.capacities().get(consumed.getKey());
            if (capacity != null && consumed.getValue().compareTo(capacity.total()) > 0) {
                return true;
            }
        }
        return !device.counters().isEmpty() && exceedsCounters(device, pool);
    }

    private boolean exceedsCounters(OfferedDevice device, Pool pool) {
        Map<Counter, Quantity> used = new HashMap<>();
        for (OfferedDevice each : pool.all()) {
            if (uses.containsKey(each.id())) {
                each.counters().forEach((counter, amount) -> used.merge(counter, amount, Quantity::add));
            }
        }
        return device.counters().keySet().stream()
                .anyMatch(counter -> used.getOrDefault(counter, Quantity.ZERO).compareTo(pool.total(counter)) > 0);
    }
}
