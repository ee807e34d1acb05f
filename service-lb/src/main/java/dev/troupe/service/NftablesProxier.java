package dev.troupe.service;

import dev.troupe.api.Failures;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.host.network.Nftables;
import dev.troupe.protocol.network.HostPorts;
import dev.troupe.service.plan.HostPortMap;
import dev.troupe.service.plan.MachineAccess;
import dev.troupe.service.plan.MasqueradeConfig;
import dev.troupe.service.plan.NftablesScript;
import dev.troupe.service.plan.ServiceTable;
import dev.troupe.service.plan.ServiceTables;
import dev.troupe.service.plan.UdpConntrackEntry;
import dev.troupe.service.port.ConntrackTable;
import dev.troupe.service.port.PacketFilter;
import dev.troupe.service.port.RouteLocalnetPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the node's table of one address family. Changes of host ports reach the kernel as single elements, so that their cost does not
 * depend on the number of pods.
 */
public final class NftablesProxier implements HostPorts {
    private static final Logger LOG = LoggerFactory.getLogger(NftablesProxier.class);

    private final MasqueradeConfig configured;
    private final PacketFilter ruleset;
    private final ConntrackTable connections;
    private final Executor executor = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Forwarding> forwardings = new LinkedHashMap<>();
    private HostPortMap applied = HostPortMap.EMPTY;
    private final ServiceTables services;
    private final RouteLocalnetPort loopback;
    private MasqueradeConfig policy;
    private MachineAccess access = MachineAccess.NONE;
    private boolean earlierRulesGuarded;
    private boolean complete;
    private boolean loopbackOpen;

    /**
     * The parts that are not known yet. Until they are, the table of an earlier run is kept, so that they are not lost.
     */
    private final Set<Part> missing = EnumSet.noneOf(Part.class);

    private enum Part {
        HOST_PORTS,
        SERVICES
    }

    /** @param loopback enabled as soon as there are host ports of IPv4 */
    public NftablesProxier(
            MasqueradeConfig policy, PacketFilter ruleset, ConntrackTable connections, RouteLocalnetPort loopback) {
        this.configured = policy;
        this.policy = policy;
        this.services = new ServiceTables(policy.family());
        this.ruleset = ruleset;
        this.connections = connections;
        this.loopback = loopback;
    }

    public IpFamily family() {
        return configured.family();
    }

    /** The ranges of all nodes' pods. */
    List<IpNetwork> podNetworks() {
        return configured.podNetworks();
    }

    /**
     * Keeps the rules of an earlier run, if there are any, until the host ports and Services are known, however long
     * that takes. Otherwise Services would fail on a node that restarts while no control node answers.
     */
    public synchronized void keepEarlierRules() {
        try {
            ruleset.apply(NftablesScript.probe(family()));
        } catch (IOException e) {
            if (Nftables.isMissing(e)) {
                return;
            }
            LOG.warn("cannot tell whether there are packet rules of an earlier run: {}", Failures.text(e));
        }
        missing.addAll(EnumSet.allOf(Part.class));
    }

    /**
     * Takes the host ports that the node had before this table; they reach the kernel with the next change.
     *
     * @param all whether these are all host ports; false while those of an earlier run are not known
     * @param kept the ways into the machines that a new table keeps open; the rules of an earlier run get them from the
     *     next {@link #protect}
     */
    synchronized void adopt(Collection<Forwarding> known, boolean all, MachineAccess kept) {
        if (missing.isEmpty()) {
            access = kept;
        }
        known.forEach(forwarding -> forwardings.put(forwarding.owner(), forwarding));
        if (all) {
            missing.remove(Part.HOST_PORTS);
        }
    }

    @Override
    public CompletionStage<Void> publish(Forwarding forwarding) {
        return change(all -> all.put(forwarding.owner(), forwarding));
    }

    @Override
    public CompletionStage<Void> withdraw(String owner) {
        return change(all -> all.remove(owner));
    }

    @Override
    public CompletionStage<Void> replaceAll(List<Forwarding> replacement) {
        return change(all -> {
            missing.remove(Part.HOST_PORTS);
            all.clear();
            replacement.forEach(forwarding -> all.put(forwarding.owner(), forwarding));
        });
    }

    /**
     * Updates the table for these Services and keeps it for all others; a stage that fails should be retried. If
     * Services have caused the failure, its cause is {@link RejectedRules}.
     *
     * @param changes the new tables by Service name, with {@link ServiceTable#EMPTY} for a deleted Service
     */
    public CompletionStage<Void> balance(Map<String, ServiceTable> changes) {
        return balance(changes, List.of());
    }

    /** @param serviceCidrs all ranges of cluster IPs besides the configured one; those of other families are ignored */
    public CompletionStage<Void> balance(Map<String, ServiceTable> changes, Collection<IpNetwork> serviceCidrs) {
        return run(() -> {
            missing.remove(Part.SERVICES);
            boolean begins = !complete;
            MasqueradeConfig wanted = configured.withServiceNetworks(serviceCidrs);
            complete &= wanted.equals(policy);
            policy = wanted;
            ServiceTables.Step step = services.change(changes);
            try {
                apply(step.script());
            } catch (IOException e) {
                String empty = NftablesScript.full(policy, HostPortMap.EMPTY);
                throw RejectedRules.explain(e, ruleset, services.names(), some -> empty + services.fillWith(some));
            }
            Collection<UdpConntrackEntry> stale =
                    UdpConntrackEntry.stale(step.before().udp(), step.after().udp());
            if (!begins && !stale.isEmpty()) {
                // One call after the other: nothing waits for them.
                executor.execute(() -> forget(stale));
            }
        });
    }

    /**
     * Keeps the reserved addresses and ports of the machines reachable. This also changes the rules of an earlier run,
     * which may be what keeps the node from learning its Services. A stage that fails should be retried.
     */
    public CompletionStage<Void> protect(MachineAccess wanted) {
        return run(() -> {
            if (wanted.equals(access)) {
                return;
            }
            MachineAccess before = access;
            access = wanted;
            try {
                applyAccess();
            } catch (IOException e) {
                // A table that is missing gets all of it when it is created.
                if (Nftables.isMissing(e)) {
                    complete = false;
                    apply("");
                } else {
                    access = before;
                    throw e;
                }
            }
        });
    }

    private void applyAccess() throws IOException {
        if (complete) {
            ruleset.apply(MachineAccess.flush(family()) + access.elements(family()));
        } else if (!missing.isEmpty()) {
            // Nothing is removed: the earlier run knew the other nodes, and this one may not know them yet.
            ruleset.apply((earlierRulesGuarded ? "" : MachineAccess.rules(family())) + access.elements(family()));
            earlierRulesGuarded = true;
        }
    }

    /**
     * Deletes the conntrack entries of outdated UDP flows, because backends may have changed while the node was down.
     */
    private void forgetAllBut(Set<UdpConntrackEntry> wanted) {
        try {
            forget(wanted.isEmpty() ? List.of() : UdpConntrackEntry.outdated(connections.translated(), wanted));
        } catch (IOException e) {
            LOG.warn("clients may keep sending to a deleted backend: {}", Failures.text(e));
        }
    }

    private void forget(Collection<UdpConntrackEntry> stale) {
        for (UdpConntrackEntry flow : stale) {
            try {
                connections.forget(flow);
            } catch (IOException e) {
                LOG.warn("clients may keep sending to a deleted backend: {}", Failures.text(e));
            }
        }
    }

    private CompletionStage<Void> change(Consumer<Map<String, Forwarding>> edit) {
        return run(() -> {
            edit.accept(forwardings);
            apply("");
        });
    }

    /**
     * Makes host ports reachable at 127.0.0.1. Call this only after the rules are active, because they protect the
     * loopback addresses from other machines.
     */
    private void openLoopback() {
        if (loopbackOpen || family() != IpFamily.V4 || !applied.answersOnLoopback()) {
            return;
        }
        try {
            loopback.leadToPods();
            loopbackOpen = true;
        } catch (IOException e) {
            LOG.warn("host ports cannot be reached on 127.0.0.1: {}", Failures.text(e));
        }
    }

    private interface Edit {
        void run() throws IOException;
    }

    private CompletionStage<Void> run(Edit edit) {
        return CompletableFuture.runAsync(
                () -> {
                    synchronized (this) {
                        try {
                            edit.run();
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }
                },
                executor);
    }

    /** @param delta the script for changes of Services */
    private void apply(String delta) throws IOException {
        if (!missing.isEmpty()) {
            return;
        }
        HostPortMap wanted = HostPortMap.of(family(), forwardings.values());
        String script = complete
                ? NftablesScript.delta(family(), applied, wanted) + delta
                : NftablesScript.full(policy, wanted)
                        + MachineAccess.rules(family())
                        + access.elements(family())
                        + services.fill();
        if (script.isEmpty()) {
            return;
        }
        try {
            ruleset.apply(script);
            applied = wanted;
            if (!complete) {
                Set<UdpConntrackEntry> flows = services.all().udp();
                executor.execute(() -> forgetAllBut(flows));
            }
            complete = true;
            openLoopback();
        } catch (IOException e) {
            // The table may have been changed by others: create all of it next time.
            complete = false;
            throw e;
        }
    }
}
