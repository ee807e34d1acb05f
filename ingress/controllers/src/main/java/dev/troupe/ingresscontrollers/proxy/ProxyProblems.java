package dev.troupe.ingresscontrollers.proxy;

import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ObjectFailures;
import dev.troupe.proxy.control.ProxyStatus;
import dev.troupe.service.adapter.PortHolders.Port;
import dev.troupe.service.adapter.PortHolders.Protocol;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells users what keeps the proxy from serving: in events, and in the node's taken ports. */
final class ProxyProblems {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyProblems.class);

    /** Limits the events about a taken port, because a DaemonSet that takes it affects all Ingresses on all nodes. */
    private static final int MAX_WARNED_INGRESSES = 20;

    /** Limits a namespace's events about an exceeded budget, because every node reports them. */
    private static final int MAX_WARNED_OF_NAMESPACE = 200;

    /** Events expire after an hour. */
    private static final Duration REPEAT = Duration.ofMinutes(30);

    private final NodeProxy.Parts parts;
    private final RouteInputs inputs;
    private Set<Notice> told = Set.of();
    private Instant nextRepeat = Instant.MIN;
    private Set<Waiting> waiting = Set.of();

    private record Notice(ResourceKey about, String type, String reason, String message) {}

    private record Waiting(String part, Port port) {}

    ProxyProblems(NodeProxy.Parts parts, RouteInputs inputs) {
        this.parts = parts;
        this.inputs = inputs;
    }

    void report(ProxyStatus status, List<PodPorts.Taken> ofPods) {
        List<PodPorts.Taken> taken = inputs.served().findAny().isEmpty() ? List.of() : ofPods;
        Set<Notice> now = new LinkedHashSet<>();
        taken.forEach(port -> takenByPod(port, now));
        inputs.forEachCertificate((ingress, secret) -> {
            String name = secret.namespace() + '/' + secret.name();
            String problem = status.badCertificates().get(name);
            if (problem != null || parts.feed().find(secret).isEmpty()) {
                String what = problem == null
                        ? " with its certificate does not exist"
                        : " cannot be used for TLS: " + problem;
                now.add(new Notice(ingress, "Warning", "BadCertificate", "the Secret " + name + what));
            }
        });
        overBudget(now);
        inputs.failures()
                .forEach((key, problem) -> now.add(new Notice(
                        key, "Warning", ObjectFailures.REASON, "the proxy cannot read this object: " + problem)));
        if (parts.clock().instant().isAfter(nextRepeat)) {
            told = Set.of();
            nextRepeat = parts.clock().instant().plus(REPEAT);
        }
        now.stream().filter(notice -> !told.contains(notice)).forEach(this::tell);
        told = now;
        reportPorts(status.refused(), taken);
    }

    private void overBudget(Set<Notice> notices) {
        Map<String, Integer> counts = new HashMap<>();
        inputs.overBudget().forEach((key, problem) -> {
            if (counts.merge(key.namespace(), 1, Integer::sum) <= MAX_WARNED_OF_NAMESPACE) {
                String message = "on node " + parts.node() + " " + problem
                        + "; remove routes, make their Secrets smaller, or raise troupe.ingress.memory";
                notices.add(new Notice(key, "Warning", "ProxyBudgetExceeded", message));
            }
        });
    }

    private void takenByPod(PodPorts.Taken taken, Set<Notice> notices) {
        String port = "port " + taken.port() + " of node " + parts.node();
        String message = "the pod " + taken.podName() + " takes " + port + " with "
                + (taken.hostNetwork() ? "hostNetwork" : "a hostPort")
                + ", so requests to that port do not reach Troupe's Ingresses";
        notices.add(
                taken.hostNetwork()
                        ? new Notice(
                                taken.pod(),
                                "Normal",
                                "IngressGaveWay",
                                "Troupe's Ingress proxy leaves " + port + " to this pod")
                        : new Notice(taken.pod(), "Warning", "IngressPortTaken", message));
        inputs.served()
                .limit(MAX_WARNED_INGRESSES)
                .forEach(ingress -> notices.add(new Notice(ingress.key(), "Warning", "IngressPortTaken", message)));
    }

    private void tell(Notice notice) {
        LOG.warn("{}: {}", notice.about(), notice.message());
        parts.feed()
                .find(notice.about())
                .ifPresent(object ->
                        parts.events().record(object, "", notice.type(), notice.reason(), notice.message(), "ingress"));
    }

    private void reportPorts(List<ProxyStatus.Refused> refused, List<PodPorts.Taken> taken) {
        Set<Waiting> now = new HashSet<>();
        for (PodPorts.Taken each : taken) {
            Port port = new Port(Protocol.TCP, parts.address(), each.port());
            if (now.add(new Waiting("Ingress", port))) {
                parts.taken().left("Ingress", port, "the pod " + each.podName());
            }
        }
        for (ProxyStatus.Refused each : refused) {
            Waiting port = new Waiting(each.part(), new Port(Protocol.TCP, each.address(), each.port()));
            // Only once, because the search for the holder reads much of /proc.
            if (now.add(port) && !waiting.contains(port)) {
                parts.taken().missing(port.part(), port.port(), new IOException(each.cause()));
            }
        }
        waiting.stream()
                .filter(port -> !now.contains(port))
                .forEach(port -> parts.taken().settled(port.part(), port.port()));
        waiting = now;
    }
}
