package dev.troupe.node.adapter;

import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.node.port.PortMapping;
import dev.troupe.node.port.RuntimeFailure;
import dev.troupe.node.port.SandboxConfig;
import dev.troupe.node.port.SandboxFilter;
import dev.troupe.node.port.SandboxStatus;
import dev.troupe.node.port.SandboxSummary;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.network.HostPorts;
import dev.troupe.protocol.network.HostPorts.Forwarding;
import dev.troupe.protocol.network.HostPorts.HostPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the host ports of a sandbox when it starts and closes them when it ends. CRI does not report the ports of an
 * existing sandbox, so an annotation stores them for the next JVM.
 */
final class SandboxHostPorts {
    private static final Logger LOG = LoggerFactory.getLogger(SandboxHostPorts.class);
    private static final FailureLog FAILURES = new FailureLog(LOG, "node-agent");

    /** Entries of the form {@code tcp/192.0.2.1/8080/80}, the address often empty, joined by commas. */
    static final String ANNOTATION = "runtime.troupe.dev/host-ports";

    private final ContainerRuntime runtime;
    private final HostPorts hostPorts;
    private final Set<String> owners = ConcurrentHashMap.newKeySet();

    SandboxHostPorts(ContainerRuntime runtime, HostPorts hostPorts) {
        this.runtime = runtime;
        this.hostPorts = hostPorts;
    }

    /** The same sandbox with its host ports in the annotation. */
    static SandboxConfig noted(SandboxConfig config) {
        List<HostPort> ports = ports(config);
        if (ports.isEmpty()) {
            return config;
        }
        Map<String, String> annotations = new HashMap<>(config.annotations());
        annotations.put(ANNOTATION, write(ports));
        return new SandboxConfig(
                config.identity(),
                config.hostname(),
                config.logDirectory(),
                config.dns(),
                config.portMappings(),
                config.labels(),
                annotations,
                config.cgroupParent(),
                config.sysctls(),
                config.resources(),
                config.security(),
                config.runtimeHandler());
    }

    /** Opens the ports of a new sandbox; returns its id. */
    CompletionStage<String> open(String sandboxId, SandboxConfig config) {
        List<HostPort> ports = ports(config);
        if (ports.isEmpty()) {
            return CompletableFuture.completedFuture(sandboxId);
        }
        return runtime.podSandboxStatus(sandboxId)
                .thenCompose(status -> forwarding(status, ports)
                        .map(this::publish)
                        .orElseGet(() -> CompletableFuture.completedFuture(null)))
                .thenApply(_ -> sandboxId)
                .exceptionallyCompose(thrown -> undo(runtime, sandboxId, "cannot open the host ports of", thrown));
    }

    /** A pod with an incomplete network must not run: removes the sandbox, and the caller retries with a new one. */
    static CompletionStage<String> undo(ContainerRuntime runtime, String sandboxId, String what, Throwable thrown) {
        RuntimeFailure failure =
                new RuntimeFailure(RuntimeFailure.Kind.OTHER, what + " the sandbox: " + Failures.text(thrown), thrown);
        return runtime.removePodSandbox(sandboxId)
                .exceptionally(notRemoved -> {
                    FAILURES.warn("remove sandbox", sandboxId, notRemoved);
                    return null;
                })
                .thenCompose(_ -> CompletableFuture.failedFuture(failure));
    }

    /** Closes the ports of a sandbox; after a failure the caller tries again. */
    CompletionStage<Void> close(String sandboxId) {
        return owners.contains(sandboxId)
                ? hostPorts.withdraw(sandboxId).thenRun(() -> owners.remove(sandboxId))
                : CompletableFuture.completedFuture(null);
    }

    CompletionStage<Void> restore() {
        return runtime.listPodSandboxes(SandboxFilter.ALL).thenCompose(sandboxes -> {
            List<CompletableFuture<Optional<Forwarding>>> found = sandboxes.stream()
                    .filter(sandbox -> sandbox.ready() && sandbox.annotations().containsKey(ANNOTATION))
                    .sorted(Comparator.comparing(SandboxSummary::createdAt))
                    .map(this::forwarding)
                    .toList();
            return CompletableFuture.allOf(found.toArray(CompletableFuture[]::new))
                    .thenCompose(_ -> {
                        List<Forwarding> all = found.stream()
                                .flatMap(forwarding -> forwarding.join().stream())
                                .toList();
                        all.forEach(forwarding -> owners.add(forwarding.owner()));
                        return hostPorts.replaceAll(all);
                    });
        });
    }

    private CompletionStage<Void> publish(Forwarding forwarding) {
        owners.add(forwarding.owner());
        return hostPorts.publish(forwarding);
    }

    private CompletableFuture<Optional<Forwarding>> forwarding(SandboxSummary sandbox) {
        List<HostPort> ports = read(sandbox.annotations().getOrDefault(ANNOTATION, ""));
        return runtime.podSandboxStatus(sandbox.id())
                .thenApply(status -> forwarding(status, ports))
                .exceptionally(failure -> {
                    if (!RuntimeFailure.isNotFound(failure)) {
                        FAILURES.warn("restore the host ports of sandbox", sandbox.id(), failure);
                    }
                    return Optional.empty();
                })
                .toCompletableFuture();
    }

    private static Optional<Forwarding> forwarding(SandboxStatus status, List<HostPort> ports) {
        List<IpAddress> addresses =
                status.addresses().stream().map(IpAddress::parse).toList();
        return addresses.isEmpty() ? Optional.empty() : Optional.of(new Forwarding(status.id(), addresses, ports));
    }

    private static List<HostPort> ports(SandboxConfig config) {
        return config.portMappings().stream()
                .filter(mapping -> mapping.hostPort() > 0)
                .map(SandboxHostPorts::hostPort)
                .toList();
    }

    private static HostPort hostPort(PortMapping mapping) {
        return new HostPort(
                mapping.protocol().name().toLowerCase(Locale.ROOT),
                mapping.hostIp(),
                mapping.hostPort(),
                mapping.containerPort());
    }

    private static String write(List<HostPort> ports) {
        List<String> entries = ports.stream()
                .map(port -> String.join(
                        "/",
                        port.protocol(),
                        port.hostAddress(),
                        Integer.toString(port.hostPort()),
                        Integer.toString(port.podPort())))
                .toList();
        return String.join(",", entries);
    }

    private static List<HostPort> read(String annotation) {
        List<HostPort> ports = new ArrayList<>();
        for (String entry : annotation.split(",", -1)) {
            String[] parts = entry.split("/", -1);
            if (parts.length == 4) {
                try {
                    ports.add(new HostPort(parts[0], parts[1], Integer.parseInt(parts[2]), Integer.parseInt(parts[3])));
                } catch (IllegalArgumentException malformed) {
                    LOG.warn("cannot restore host port {} of a running pod: {}", entry, Failures.text(malformed));
                }
            }
        }
        return ports;
    }
}
