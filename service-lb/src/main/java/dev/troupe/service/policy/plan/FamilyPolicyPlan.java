package dev.troupe.service.policy.plan;

import dev.troupe.api.ResourceKey;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows policies, pods and namespaces, and keeps a node's table of one family in step with them. It stores only the policies
 * that select pods of this node, and what these need. The cost of a call depends on the change only. Confined to one thread.
 */
final class FamilyPolicyPlan {
    private final PolicyTable table;
    private final PolicyPodIndex pods = new PolicyPodIndex();
    private final PeerSets peers;
    private final PortSets ports;
    private final PolicyChains chains;

    private final Map<String, Map<ResourceKey, Policy>> policies = new HashMap<>();
    private final Map<ResourceKey, InForce> inForce = new HashMap<>();

    /** This node's pods by address. An address that is used again belongs to the new pod. */
    private final Map<String, ResourceKey> owners = new HashMap<>();

    private final Map<ResourceKey, Isolation> isolations = new HashMap<>();

    /** A policy whose chains are in the table, because it selects pods of this node. */
    private static final class InForce {
        private Policy policy;
        private final Set<ResourceKey> pods = new HashSet<>();

        InForce(Policy policy) {
            this.policy = policy;
        }
    }

    /**
     * The state of a pod of this node in the table.
     *
     * @param policies that select it
     * @param titles the names of its policies by direction; a direction without policies is missing
     */
    private record Isolation(String address, Set<ResourceKey> policies, Map<Direction, List<String>> titles) {
        static final Isolation NONE = new Isolation("", Set.of(), Map.of());

        List<String> titles(Direction direction) {
            return titles.getOrDefault(direction, List.of());
        }
    }

    FamilyPolicyPlan(PolicyTable table) {
        this.table = table;
        peers = new PeerSets(table, pods);
        ports = new PortSets(table, pods);
        chains = new PolicyChains(table);
    }

    /** Adds or updates a pod. The table has nothing about one without an address of its family. */
    void pod(PolicyPod pod) {
        if (table.address(pod).isEmpty()) {
            podGone(pod.key());
            return;
        }
        PolicyPod before = pods.put(pod);
        peers.changed(before, pod);
        ports.changed(before, pod);
        move(pod.key(), local(before), local(pod));
    }

    /** Removes a pod that was deleted, or that policies cannot affect any more. */
    void podGone(ResourceKey key) {
        PolicyPod before = pods.remove(key);
        peers.changed(before, null);
        ports.changed(before, null);
        move(key, local(before), "");
    }

    /** The address if the pod is on this node. */
    private String local(@Nullable PolicyPod pod) {
        return pod != null && pod.local() ? table.address(pod) : "";
    }

    /** A pod of this node has got another address, or other labels. */
    private void move(ResourceKey key, String before, String after) {
        if (!before.equals(after)) {
            owners.remove(before, key);
            if (!after.isEmpty()) {
                ResourceKey displaced = owners.put(after, key);
                if (displaced != null && !displaced.equals(key)) {
                    settle(displaced);
                }
            }
        }
        settle(key);
    }

    /** @param labels of the namespace; none for a deleted one */
    void namespace(String name, Map<String, String> labels) {
        Map<String, String> before = pods.labels(name);
        pods.label(name, labels);
        if (!before.equals(labels)) {
            peers.relabelled(name, before, labels);
        }
    }

    /** Adds or updates a policy. */
    void policy(Policy policy) {
        policies.computeIfAbsent(policy.key().namespace(), name -> new TreeMap<>())
                .put(policy.key(), policy);
        InForce current = inForce.get(policy.key());
        if (current != null) {
            Policy before = current.policy;
            acquire(policy);
            erase(before);
            write(policy);
            release(before);
            current.policy = policy;
        }
        settleAll(policy.key());
    }

    /** The policies that select pods of this node. */
    Stream<Policy> inForce() {
        return inForce.values().stream().map(each -> each.policy);
    }

    /** Writes the chains and sets of a policy, although it selects no pod. */
    void force(Policy policy) {
        acquire(policy);
        write(policy);
    }

    /** Removes a policy. */
    void policyGone(ResourceKey key) {
        Map<ResourceKey, Policy> siblings = policies.get(key.namespace());
        if (siblings != null && siblings.remove(key) != null) {
            if (siblings.isEmpty()) {
                policies.remove(key.namespace());
            }
            settleAll(key);
        }
    }

    /** Checks the pods of this node again that a policy may select. */
    private void settleAll(ResourceKey policy) {
        for (PolicyPod pod : List.copyOf(pods.in(policy.namespace()))) {
            if (pod.local()) {
                settle(pod.key());
            }
        }
    }

    private void settle(ResourceKey key) {
        Isolation before = isolations.getOrDefault(key, Isolation.NONE);
        Isolation after = isolation(pods.find(key));
        if (before.equals(after)) {
            return;
        }
        // Add what is wanted before removing the rest, so that common parts stay.
        after.policies().forEach(policy -> select(policy, key));
        for (Direction direction : Direction.values()) {
            lead(direction, before, after);
        }
        if (!before.policies().isEmpty() && !before.address().equals(after.address())) {
            table.remove(PolicyTable.SELVES, pair(before.address()));
        }
        if (!after.policies().isEmpty()) {
            table.put(PolicyTable.SELVES, pair(after.address()), "");
        }
        for (ResourceKey policy : before.policies()) {
            if (!after.policies().contains(policy)) {
                deselect(policy, key);
            }
        }
        if (after.equals(Isolation.NONE)) {
            isolations.remove(key);
        } else {
            isolations.put(key, after);
        }
    }

    private void lead(Direction direction, Isolation before, Isolation after) {
        List<String> was = before.titles(direction);
        List<String> is = after.titles(direction);
        if (!is.isEmpty()) {
            table.put(direction.pods, after.address(), "goto " + chains.acquire(direction, is));
        }
        if (!was.isEmpty()) {
            chains.release(direction, was);
            if (is.isEmpty() || !before.address().equals(after.address())) {
                table.remove(direction.pods, before.address());
            }
        }
    }

    private static String pair(String address) {
        return address + " . " + address;
    }

    private Isolation isolation(@Nullable PolicyPod pod) {
        if (pod == null || !pod.key().equals(owners.get(table.address(pod)))) {
            return Isolation.NONE;
        }
        Set<ResourceKey> selecting = new TreeSet<>();
        Map<Direction, List<String>> titles = new EnumMap<>(Direction.class);
        for (Policy policy :
                policies.getOrDefault(pod.key().namespace(), Map.of()).values()) {
            if (policy.selector().matches(pod.labels())) {
                selecting.add(policy.key());
                policy.rules()
                        .keySet()
                        .forEach(direction -> titles.computeIfAbsent(direction, d -> new ArrayList<>())
                                .add(policy.title()));
            }
        }
        return selecting.isEmpty() ? Isolation.NONE : new Isolation(table.address(pod), selecting, titles);
    }

    private void select(ResourceKey key, ResourceKey pod) {
        inForce.computeIfAbsent(key, absent -> {
                    Policy policy =
                            policies.getOrDefault(key.namespace(), Map.of()).get(key);
                    if (policy == null) {
                        throw new IllegalStateException("no such policy: " + key);
                    }
                    acquire(policy);
                    write(policy);
                    return new InForce(policy);
                })
                .pods
                .add(pod);
    }

    private void deselect(ResourceKey key, ResourceKey pod) {
        InForce current = inForce.get(key);
        if (current != null && current.pods.remove(pod) && current.pods.isEmpty()) {
            inForce.remove(key);
            erase(current.policy);
            release(current.policy);
        }
    }

    private void write(Policy policy) {
        policy.rules()
                .keySet()
                .forEach(direction -> table.putChain(
                        PolicyChains.ofPolicy(direction, policy.title()),
                        PolicyRules.of(table.family(), policy, direction)));
    }

    private void erase(Policy policy) {
        policy.rules()
                .keySet()
                .forEach(direction -> table.removeChain(PolicyChains.ofPolicy(direction, policy.title())));
    }

    private void acquire(Policy policy) {
        for (List<Policy.Rule> rules : policy.rules().values()) {
            for (Policy.Rule rule : rules) {
                rule.selectors().forEach(peers::acquire);
                rule.names().forEach(ports::acquire);
            }
        }
    }

    private void release(Policy policy) {
        for (List<Policy.Rule> rules : policy.rules().values()) {
            for (Policy.Rule rule : rules) {
                rule.selectors().forEach(peers::release);
                rule.names().forEach(ports::release);
            }
        }
    }
}
