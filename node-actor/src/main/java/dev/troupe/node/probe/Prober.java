package dev.troupe.node.probe;

import dev.troupe.api.Failures;
import dev.troupe.api.WorkLimit;
import dev.troupe.node.plan.config.Expansion;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.node.port.ExecResult;
import dev.troupe.node.port.RuntimeFailure;
import dev.troupe.protocol.time.DurationLimits;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Runs one attempt of a probe. Its stages never fail: an error is a result too. */
public final class Prober {
    private static final int MAX_OUTPUT_CHARS = 10 * 1024;

    private final ContainerRuntime runtime;
    private final Executor blocking;

    /** @param blocking runs network calls that block, for instance on virtual threads */
    public Prober(ContainerRuntime runtime, Executor blocking) {
        this.runtime = runtime;
        this.blocking = blocking;
    }

    /**
     * @param instanceId of the container
     * @param podAddress the address of its ports; empty if unknown
     */
    public CompletionStage<ProbeAnswer> probe(Probe probe, Container container, String instanceId, String podAddress) {
        Duration timeout = DurationLimits.delay(Duration.ofSeconds(ProbeState.timeoutSeconds(probe)));
        if (probe.getExec() != null) {
            try {
                return exec(WorkLimit.call(() -> command(probe.getExec(), container)), instanceId, timeout);
            } catch (WorkLimit.Exceeded e) {
                return CompletableFuture.completedFuture(new ProbeAnswer.Unknown(Failures.text(e)));
            }
        }
        if (runtime.simulatesPorts()) {
            return CompletableFuture.completedFuture(new ProbeAnswer.Success());
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return overNetwork(probe, container, podAddress, timeout);
                    } catch (IllegalArgumentException e) {
                        return new ProbeAnswer.Unknown(Failures.text(e));
                    }
                },
                blocking);
    }

    private static ProbeAnswer overNetwork(Probe probe, Container container, String podAddress, Duration timeout) {
        if (probe.getHttpGet() != null) {
            return HttpCheck.ofProbe(timeout).get(ProbeRequest.of(probe.getHttpGet(), container, podAddress));
        }
        if (probe.getTcpSocket() != null) {
            String host = probe.getTcpSocket().getHost();
            int port = port(probe.getTcpSocket().getPort(), container);
            return TcpCheck.connect(host == null || host.isEmpty() ? podAddress : host, port, timeout);
        }
        if (probe.getGrpc() != null) {
            String service = probe.getGrpc().getService();
            return GrpcCheck.check(podAddress, probe.getGrpc().getPort(), service == null ? "" : service, timeout);
        }
        return new ProbeAnswer.Unknown("missing probe handler for " + container.getName());
    }

    /** As on a kubelet, {@code $(NAME)} is the variable's field {@code value}, and so empty with {@code valueFrom}. */
    private static List<String> command(ExecAction action, Container container) {
        Map<String, String> values = new HashMap<>();
        container.getEnv().forEach(each -> values.put(each.getName(), Objects.requireNonNullElse(each.getValue(), "")));
        return action.getCommand().stream()
                .map(word -> Expansion.expand(word, values))
                .toList();
    }

    private CompletionStage<ProbeAnswer> exec(List<String> command, String instanceId, Duration timeout) {
        return runtime.execSync(instanceId, command, timeout).handle((result, failure) -> {
            if (failure == null) {
                return answer(result);
            }
            Throwable cause = Failures.cause(failure);
            if (cause instanceof RuntimeFailure refused && refused.kind() == RuntimeFailure.Kind.DEADLINE_EXCEEDED) {
                return new ProbeAnswer.Failure("command timed out: \"" + String.join(" ", command)
                        + "\" timed out after " + timeout.toSeconds() + "s");
            }
            return new ProbeAnswer.Unknown(Failures.text(cause));
        });
    }

    private static ProbeAnswer answer(ExecResult result) {
        if (result.exitCode() == 0) {
            return new ProbeAnswer.Success();
        }
        String output = result.stdoutText() + result.stderrText();
        return new ProbeAnswer.Failure(output.substring(0, Math.min(output.length(), MAX_OUTPUT_CHARS)));
    }

    /** The number of a port that may be given by name. */
    static int port(@Nullable IntOrString port, Container container) {
        if (port == null) {
            throw new IllegalArgumentException("invalid port number: 0");
        }
        Integer number = port.getIntVal();
        String name = port.getStrVal();
        if (number == null && name != null) {
            for (ContainerPort named : container.getPorts()) {
                if (name.equals(named.getName())) {
                    return named.getContainerPort();
                }
            }
            try {
                number = Integer.valueOf(name);
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("strconv.Atoi: parsing \"" + name + "\": invalid syntax", e);
            }
        }
        if (number == null || number < 1 || number > 65_535) {
            throw new IllegalArgumentException("invalid port number: " + number);
        }
        return number;
    }
}
