package dev.troupe.kubeletapi.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class SpdyClientTest implements SpdyClient.Listener {
    private static final String HELLO_ON_3 = "00000003" + "00" + "000005" + "68656c6c6f";
    private static final String PING = "80030006" + "00" + "000004" + "00000002";
    private static final String LAST_OK_ON_1 = "00000001" + "01" + "000002" + "6f6b";
    private static final String END_OF_3 = "00000003" + "01" + "000000";
    private static final String GO_AWAY = "80030007" + "00" + "000008" + "0000000000000000";

    private final Buffer sent = Buffer.buffer();
    private final SpdyClient client = new SpdyClient(sent::appendBuffer, this);
    private final List<String> events = new ArrayList<>();
    private long receivedBytes;

    @Override
    public void accepted(int stream) {
        events.add("accepted " + stream);
    }

    @Override
    public void received(int stream, Buffer data) {
        receivedBytes += data.length();
        events.add(stream + ": " + data.getString(0, Math.min(data.length(), 5)));
    }

    @Override
    public void ended(int stream) {
        events.add("ended " + stream);
    }

    @Override
    public void leaving() {
        events.add("leaving");
        client.close();
    }

    private static Buffer bytes(String hex) {
        return Buffer.buffer(HexFormat.of().parseHex(hex));
    }

    @Test
    void readsFramesWhereverTheyAreCut() {
        Buffer frames = bytes(HELLO_ON_3 + PING + LAST_OK_ON_1 + END_OF_3);
        for (int piece = 1; piece <= frames.length(); piece++) {
            events.clear();
            for (int start = 0; start < frames.length(); start += piece) {
                client.receive(frames.getBuffer(start, Math.min(start + piece, frames.length())));
            }
            assertThat(events).containsExactly("3: hello", "1: ok", "ended 1", "ended 3");
        }
        assertThat(sent).isEqualTo(bytes(PING.repeat(frames.length())));
    }

    @Test
    void ignoresWhatFollowsItsClosing() {
        client.receive(bytes(GO_AWAY + PING + HELLO_ON_3));

        assertThat(events).containsExactly("leaving");
    }

    @Test
    void writesDataAndTheEndOfAStream() {
        client.send(3, Buffer.buffer("hello"));
        client.end(3);

        assertThat(sent).isEqualTo(bytes(HELLO_ON_3 + END_OF_3));
    }

    /** So it is while a slow client has the runtime's output queue up. */
    @Test
    void keepsNoOldOutputIfNoReadEndsWithAFrame() {
        Buffer frame = SpdyFrames.data(3, Buffer.buffer(new byte[64 << 10]));
        Buffer restAndNextStart = frame.getBuffer(1, frame.length()).appendByte(frame.getByte(0));
        long before = directBytes();

        client.receive(frame.getBuffer(0, 1));
        for (int i = 0; i < 4096; i++) {
            client.receive(restAndNextStart);
        }

        assertThat(receivedBytes).isEqualTo(256L << 20);
        assertThat(directBytes() - before).isLessThan(128L << 20);
    }

    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }
}
