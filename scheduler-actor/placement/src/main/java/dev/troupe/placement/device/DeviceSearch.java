package dev.troupe.placement.device;

import dev.troupe.api.quantity.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds devices on one node for all claims of a pod: a depth-first search over claims, requests, alternatives and devices, which takes
 * the first complete answer. The devices of one request are tried as sets, not in each order. While it searches, its choices count in
 * the cluster's usage; it takes them back before it returns. For one use.
 */
final class DeviceSearch {
    /** The API's limit for the results of one claim. */
    static final int MAX_DEVICES = 32;

    /** Each device makes the recursion deeper, and an overflow of the stack would end the JVM. */
    private static final int MAX_DEVICES_OF_A_POD = 256;

    private final DeviceTable table;
    private final String node;
    private final GrantTotals usage;
    private final List<Demand> demands;
    private final SearchBudget budget;
    private final List<Pool> pools;
    private final List<List<OfferedDevice>> offered = new ArrayList<>();
    private final List<List<Choice>> chosen = new ArrayList<>();
    private int taken;

    /** Where the search is: at an alternative of a request of a claim. */
    private record Position(int claim, int request, DeviceRequest wanted) {}

    /** @param demands their classes must exist */
    DeviceSearch(
            DeviceTable table, List<Demand> demands, String node, Map<String, String> labels, SearchBudget budget) {
        this.table = table;
        this.node = node;
        this.usage = table.usage();
        this.demands = demands;
        this.budget = budget;
        this.pools = table.pools().of(node, labels);
        for (Pool pool : pools) {
            if (pool.isComplete() && pool.isValid()) {
                offered.add(pool.devices(node, labels));
            }
        }
        demands.forEach(demand -> chosen.add(new ArrayList<>()));
    }

    /**
     * The choices for each demand.
     *
     * @return null if the node does not have the devices
     * @throws AllocationException if a selector fails, a pool is not usable, or the budget is used up
     */
    @Nullable
    List<List<Choice>> allocate() {
        budget.nextNode();
        try {
            if (hasEnough() && request(0, 0)) {
                return chosen.stream().map(List::copyOf).toList();
            }
        } finally {
            for (List<Choice> choices : chosen) {
                while (!choices.isEmpty()) {
                    takeBack(choices);
                }
            }
        }
        if (pools.stream().anyMatch(pool -> pool.isComplete() && !pool.isValid())) {
            throw AllocationException.onThisNode("invalid resource pools were encountered");
        }
        return null;
    }

    /** With more requests than devices, the search would try each order before it gave up. */
    private boolean hasEnough() {
        long needed = 0;
        for (Demand demand : demands) {
            for (List<DeviceRequest> alternatives : demand.requests()) {
                long least = MAX_DEVICES;
                for (DeviceRequest each : alternatives) {
                    least = Math.min(least, each.admin() || each.all() ? 0 : each.count());
                }
                needed += least;
            }
        }
        if (needed <= 1) {
            return true;
        }
        for (List<OfferedDevice> devices : offered) {
            for (OfferedDevice device : devices) {
                budget.spend(1);
                if (!usage.isTaken(device) && (device.isShareable() || --needed == 0)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Serves this request and all later ones. */
    private boolean request(int firstClaim, int firstRequest) {
        int claim = firstClaim;
        int request = firstRequest;
        while (claim < demands.size()
                && request == demands.get(claim).requests().size()) {
            claim++;
            request = 0;
        }
        if (claim == demands.size()) {
            return true;
        }
        for (DeviceRequest wanted : demands.get(claim).requests().get(request)) {
            if (alternative(new Position(claim, request, wanted))) {
                return true;
            }
        }
        return false;
    }

    private boolean alternative(Position at) {
        DeviceRequest wanted = at.wanted();
        boolean single = !wanted.all() && wanted.count() == 1;
        int room = MAX_DEVICES - chosen.get(at.claim()).size();
        if (wanted.all()) {
            requireWholePools(at);
        }
        List<Choice> candidates = new ArrayList<>();
        for (List<OfferedDevice> devices : offered) {
            for (OfferedDevice device : devices) {
                Choice choice = candidate(at, device);
                // One device is taken without checking the others, which may be thousands.
                if (choice != null && single && room > 0 && choose(at, List.of(choice), 0, 1)) {
                    return true;
                }
                if (choice != null && !single) {
                    candidates.add(choice);
                }
            }
        }
        long count = wanted.all() ? candidates.size() : wanted.count();
        return !candidates.isEmpty() && count <= room && choose(at, candidates, 0, (int) count);
    }

    private void requireWholePools(Position at) {
        for (Pool pool : pools) {
            if (!pool.isComplete() || !pool.isValid()) {
                throw AllocationException.onThisNode(
                        "claim %s, request %s: asks for all devices, but resource pool %s is currently %s"
                                .formatted(
                                        demands.get(at.claim()).claim(),
                                        at.wanted().name(),
                                        pool.id(),
                                        pool.isComplete() ? "invalid" : "being updated"));
            }
        }
    }

    /** The device for this request; null if it does not match. For a request of all devices, those in use match too. */
    private @Nullable Choice candidate(Position at, OfferedDevice device) {
        budget.spend(1);
        DeviceRequest wanted = at.wanted();
        if (!wanted.all() && !isAvailable(wanted, device)) {
            return null;
        }
        DeviceClass type = table.deviceClass(wanted.className());
        if (!budget.matches(device, type.selectors(), "class", type.name())
                || !budget.matches(
                        device,
                        wanted.selectors(),
                        "claim",
                        demands.get(at.claim()).claim())) {
            return null;
        }
        if (wanted.capacities().isEmpty() && !device.isShareable()) {
            return new Choice(wanted, device, new Grant(device.id(), false, Map.of()));
        }
        budget.spend(device.capacities().size());
        Map<String, Quantity> consumed = consumption(wanted, device);
        return consumed == null
                ? null
                : new Choice(
                        wanted,
                        device,
                        new Grant(device.id(), device.isShareable(), device.isShareable() ? consumed : Map.of()));
    }

    private boolean isAvailable(DeviceRequest wanted, OfferedDevice device) {
        return (wanted.admin() || !usage.isTaken(device)) && device.isToleratedBy(wanted.tolerations(), table.rules());
    }

    /** What the request needs of each capacity; null if the device could not give it even when idle. */
    private static @Nullable Map<String, Quantity> consumption(DeviceRequest wanted, OfferedDevice device) {
        if (!device.capacities().keySet().containsAll(wanted.capacities().keySet())) {
            return null;
        }
        Map<String, Quantity> consumed = new TreeMap<>();
        for (Map.Entry<String, Capacity> capacity : device.capacities().entrySet()) {
            Quantity amount = capacity.getValue().consumedBy(wanted.capacities().get(capacity.getKey()));
            if (amount == null) {
                return null;
            }
            consumed.put(capacity.getKey(), amount);
        }
        return consumed;
    }

    /** Takes {@code count} of the candidates from an index on, and serves the later requests. */
    private boolean choose(Position at, List<Choice> candidates, int from, int count) {
        if (count == 0) {
            return request(at.claim(), at.request() + 1);
        }
        for (int i = from; i + count <= candidates.size(); i++) {
            if (take(at, candidates.get(i))) {
                if (choose(at, candidates, i + 1, count - 1)) {
                    return true;
                }
                takeBack(chosen.get(at.claim()));
            }
        }
        return false;
    }

    private boolean take(Position at, Choice choice) {
        List<Choice> earlier = chosen.get(at.claim());
        List<Demand.Constraint> constraints = demands.get(at.claim()).constraints();
        OfferedDevice device = choice.device();
        budget.spend((1L + earlier.size()) * (1 + constraints.size()));
        if (!isAvailable(at.wanted(), device)
                || (!device.isShareable()
                        && earlier.stream().anyMatch(other -> other.device().equals(device)))
                || !constraints.stream().allMatch(constraint -> constraint.allows(at.wanted(), device, earlier))) {
            return false;
        }
        if (taken == MAX_DEVICES_OF_A_POD) {
            throw AllocationException.onThisNode(
                    "cannot allocate more than " + MAX_DEVICES_OF_A_POD + " devices for one pod");
        }
        taken++;
        earlier.add(choice);
        if (at.wanted().admin()) {
            return true;
        }
        usage.add(choice.grant());
        Pool pool = Objects.requireNonNull(table.pools().find(device.id().pool(), node));
        budget.spend(
                device.counters().isEmpty()
                        ? 0
                        : (long) pool.all().size() * device.counters().size());
        if (usage.isOvercommitted(device.id(), pool)) {
            takeBack(earlier);
            return false;
        }
        return true;
    }

    private void takeBack(List<Choice> choices) {
        Choice last = choices.removeLast();
        taken--;
        if (!last.request().admin()) {
            usage.remove(last.grant());
        }
    }
}
