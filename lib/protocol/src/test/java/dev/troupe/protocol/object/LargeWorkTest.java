package dev.troupe.protocol.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LargeWorkTest {
    @Test
    void smallerWorkPassesLargerWork() throws InterruptedException {
        int moreThanThreads = Runtime.getRuntime().availableProcessors();
        BlockingQueue<String> started = new LinkedBlockingQueue<>();
        Semaphore end = new Semaphore(0);
        for (int i = 0; i < 3 * moreThanThreads; i++) {
            LargeWork.EVENTS.forBytes(100_000_000).execute(end::acquireUninterruptibly);
        }
        LargeWork.EVENTS.forBytes(200_000).execute(() -> started.add("smaller"));

        end.release(moreThanThreads);

        assertThat(started.take()).isEqualTo("smaller");
        end.release(2 * moreThanThreads);
    }
}
