package dev.troupe.service.policy.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.ResourceKey;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Follows policies, pods and namespaces, and keeps a node's tables in step with them. It goes by the addresses that pods
 * have, and not by the cluster's settings, which a node may learn later than its runtime. Confined to one thread.
 */
public final class PolicyPlan {
    private final List<FamilyPolicyPlan> families;
    private final PolicyTables tables;

    /**
     * @param bridge the network device that connects the node's pods
     * @param dnsAddress at which the node serves DNS, empty if it does not
     */
    public PolicyPlan(String bridge, String dnsAddress) {
        Optional<IpAddress> dns = dnsAddress.isEmpty() ? Optional.empty() : Optional.of(IpAddress.parse(dnsAddress));
        PolicyTable v4 = new PolicyTable(IpFamily.V4);
        PolicyTable v6 = new PolicyTable(IpFamily.V6);
        families = List.of(new FamilyPolicyPlan(v4), new FamilyPolicyPlan(v6));
        tables = new PolicyTables(v4, v6, bridge, dns);
        dns.map(PolicyPod::dns).ifPresent(this::pod);
    }

    /** The script for tables that have the rules of these policies and no pods. It serves to try them, and is never applied. */
    public static String trial(Collection<Policy> policies) {
        StringBuilder script = new StringBuilder(PolicyTable.remove());
        for (IpFamily family : IpFamily.values()) {
            PolicyTable table = new PolicyTable(family);
            policies.forEach(new FamilyPolicyPlan(table)::force);
            script.append(table.full("lo", Optional.empty()));
        }
        return script.toString();
    }

    /** The policies that select pods of this node, by {@code namespace/name}. */
    public Map<String, Policy> inForce() {
        Map<String, Policy> all = new TreeMap<>();
        families.stream().flatMap(FamilyPolicyPlan::inForce).forEach(policy -> all.put(policy.title(), policy));
        return all;
    }

    /** The desired content of the kernel's tables. */
    public PolicyTables table() {
        return tables;
    }

    /** Adds or updates a pod. */
    public void pod(PolicyPod pod) {
        tables.notice(pod);
        families.forEach(family -> family.pod(pod));
    }

    /** Removes a pod that was deleted, or that policies cannot affect any more. */
    public void podGone(ResourceKey key) {
        families.forEach(family -> family.podGone(key));
    }

    /** @param labels of the namespace; none for a deleted one */
    public void namespace(String name, Map<String, String> labels) {
        families.forEach(family -> family.namespace(name, labels));
    }

    /** Adds or updates a policy. */
    public void policy(Policy policy) {
        families.forEach(family -> family.policy(policy));
    }

    /** Removes a policy. */
    public void policyGone(ResourceKey key) {
        families.forEach(family -> family.policyGone(key));
    }
}
