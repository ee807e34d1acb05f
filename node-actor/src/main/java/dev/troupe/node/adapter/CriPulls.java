package dev.troupe.node.adapter;

import com.google.common.util.concurrent.ListenableFuture;
import dev.troupe.api.GoDuration;
import dev.troupe.node.adapter.cri.ImageServiceGrpc;
import dev.troupe.node.adapter.cri.PullImageRequest;
import dev.troupe.node.adapter.cri.PullImageResponse;
import dev.troupe.node.port.RegistryAuth;
import dev.troupe.node.port.RuntimeFailure;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Pulls images. A pull has no deadline, because its time depends on the image, but it ends if nothing arrives. */
final class CriPulls {
    /** The limit of containerd 1.7 and later. containerd 1.6 has none, nor has CRI-O by default. */
    static final Duration SILENCE_LIMIT = Duration.ofMinutes(5);

    private static final int POLLS = 10;

    private final ImageServiceGrpc.ImageServiceFutureStub images;
    private final Supplier<BooleanSupplier> downloads;
    private final Duration silenceLimit;

    /** @param downloads see {@link CriDialect#downloads} */
    CriPulls(UnixSocketChannel channel, Supplier<BooleanSupplier> downloads, Duration silenceLimit) {
        this.images = ImageServiceGrpc.newFutureStub(channel.grpc());
        this.downloads = downloads;
        this.silenceLimit = silenceLimit;
    }

    /** Cancelling the result ends the pull. */
    CompletableFuture<String> pull(String image, @Nullable RegistryAuth auth) {
        PullImageRequest.Builder request = PullImageRequest.newBuilder().setImage(ToCri.image(image));
        if (auth != null) {
            request.setAuth(ToCri.auth(auth));
        }
        ListenableFuture<PullImageResponse> call = images.pullImage(request.build());
        CompletableFuture<String> pull =
                CriCalls.ask(call, PullImageResponse::getImageRef).toCompletableFuture();
        pull.whenComplete((_, _) -> call.cancel(true));
        watch(pull, downloads.get(), 0);
        return pull;
    }

    /** Counts polls and not time, so that a pause of the whole machine ends no pull. */
    private void watch(CompletableFuture<String> pull, BooleanSupplier progress, int silentPolls) {
        if (silentPolls == POLLS) {
            pull.completeExceptionally(new RuntimeFailure(
                    RuntimeFailure.Kind.DEADLINE_EXCEEDED,
                    "the registry has sent nothing for " + GoDuration.text(silenceLimit)));
            return;
        }
        CompletableFuture.delayedExecutor(
                        silenceLimit.toMillis() / POLLS, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    if (!pull.isDone()) {
                        watch(pull, progress, progress.getAsBoolean() ? 0 : silentPolls + 1);
                    }
                });
    }
}
