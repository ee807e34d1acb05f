package dev.troupe.storage;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.troupe.storage.adapter.LinuxStorage;
import dev.troupe.storage.adapter.LoopImages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loop devices belong to the whole machine: other nodes and the kernel remove them at any time. */
class ITLoopDevices {
    @Test
    void aNodeIsReleasedWhileOtherDevicesComeAndGo(@TempDir Path own, @TempDir Path other) throws IOException {
        LoopImages images = new LoopImages();
        Path image = other.resolve("image");
        images.resize(image, 1 << 20);
        CompletableFuture<Void> others = CompletableFuture.runAsync(() -> {
            try {
                for (int i = 0; i < 30; i++) {
                    images.attach(image);
                    images.detach(image);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        try {
            assertThatNoException().isThrownBy(() -> {
                while (!others.isDone()) {
                    LinuxStorage.release(own);
                }
            });
        } finally {
            others.join();
        }
    }
}
