package dev.troupe.node.probe;

import dev.troupe.api.Authority;
import dev.troupe.api.Failures;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Checks a server with the gRPC health checking protocol. */
final class GrpcCheck {
    private GrpcCheck() {}

    /** Blocks at most as long as the timeout. */
    static ProbeAnswer check(String host, int port, String service, Duration timeout) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(new InetSocketAddress(host, port))
                .usePlaintext()
                .userAgent(HttpCheck.PROBE_AGENT)
                .build();
        try {
            ServingStatus status = HealthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .check(HealthCheckRequest.newBuilder().setService(service).build())
                    .getStatus();
            return status == ServingStatus.SERVING
                    ? new ProbeAnswer.Success()
                    : new ProbeAnswer.Failure("service unhealthy (responded with \"" + status + "\")");
        } catch (StatusRuntimeException e) {
            String place = Authority.of(host, port);
            Status.Code code = e.getStatus().getCode();
            return new ProbeAnswer.Failure(
                    switch (code) {
                        case DEADLINE_EXCEEDED ->
                            "timeout: failed to connect service \"" + place + "\" within " + timeout.toSeconds()
                                    + "s: context deadline exceeded";
                        case UNAVAILABLE -> "failed to connect service \"" + place + "\"";
                        case UNIMPLEMENTED ->
                            "this server does not implement the grpc health protocol (grpc.health.v1.Health)";
                        default -> "failed to check health: " + Failures.text(e);
                    });
        } finally {
            channel.shutdownNow();
        }
    }
}
