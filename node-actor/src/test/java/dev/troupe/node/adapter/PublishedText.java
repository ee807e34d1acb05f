package dev.troupe.node.adapter;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;

/** Reads all that a publisher sends, as text. */
final class PublishedText {
    private PublishedText() {}

    static String of(Flow.Publisher<ByteBuffer> publisher) throws Exception {
        CompletableFuture<String> all = new CompletableFuture<>();
        publisher.subscribe(new Flow.Subscriber<>() {
            private final StringBuilder text = new StringBuilder();

            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(ByteBuffer chunk) {
                text.append(StandardCharsets.UTF_8.decode(chunk));
            }

            @Override
            public void onError(Throwable failure) {
                all.completeExceptionally(failure);
            }

            @Override
            public void onComplete() {
                all.complete(text.toString());
            }
        });
        return all.get(1, TimeUnit.MINUTES);
    }
}
