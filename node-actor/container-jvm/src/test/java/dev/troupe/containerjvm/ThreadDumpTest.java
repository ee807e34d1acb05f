package dev.troupe.containerjvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.protocol.usage.DeathCause;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ThreadDumpTest {
    private static final String DUMP = """
            Full thread dump OpenJDK 64-Bit Server VM:

            "old" #1 [7] prio=5 os_prio=0 cpu=9000.12ms elapsed=3.2s tid=0x1 nid=7 waiting on condition  [0x2]
               java.lang.Thread.State: WAITING (parking)
            \tat Shop.await(Shop.java:1)

            "new" #2 daemon prio=5 os_prio=0 cpu=%d,50ms elapsed=3,2s tid=0x3 nid=8 runnable  [0x4]
               java.lang.Thread.State: RUNNABLE
            \tat Shop.spin(Shop.java:2)
            \t- locked <0x5> (a java.lang.Object)

            "idle" #3 prio=5 os_prio=0 cpu=1.00ms elapsed=3.2s tid=0x1 nid=9 waiting on condition  [0x2]
               java.lang.Thread.State: WAITING (parking)
            \tat Shop.await(Shop.java:1)

            "Finalizer" #4 daemon prio=8 os_prio=0 cpu=2.00ms elapsed=3.2s tid=0x7 nid=11 in Object.wait()  [0x8]
               java.lang.Thread.State: WAITING (on object monitor)
            \tat java.lang.Object.wait(Native Method)

            "VM Thread" os_prio=0 cpu=99999.00ms elapsed=3.2s tid=0x6 nid=10 runnable
            """;

    private static ThreadDump parse(byte[] content) throws IOException {
        return ThreadDump.parse(new ByteArrayInputStream(content));
    }

    private static String digest(ThreadDump dump, Optional<ThreadDump> earlier) {
        return new ThreadDigest(dump, earlier, ThreadList.NONE).text();
    }

    private static byte[] dump(int millisOfNew) {
        return DUMP.formatted(millisOfNew).getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void theBusiestThreadIsTheOneThatRunsNow() throws IOException {
        assertThat(digest(parse(dump(300)), Optional.of(parse(dump(100))))
                        .lines()
                        .skip(1))
                .containsExactly(
                        "\"new\": 200 ms, RUNNABLE",
                        "  at Shop.spin(Shop.java:2)",
                        "\"old\" and 1 more: 0 ms, WAITING (parking)",
                        "  at Shop.await(Shop.java:1)");
    }

    @Test
    void showsTheApplicationBelowManyFramesOfTheJdk() throws IOException {
        String frames =
                "\tat java.net.Socket.read(Socket.java:1)\n".repeat(9) + "\tat Shop.spin(Shop.java:2)\n".repeat(9);
        String deep = DUMP.formatted(99_999).replace("\tat Shop.spin(Shop.java:2)\n", frames);
        String shown = "  at java.net.Socket.read(Socket.java:1)\n".repeat(3) + "  ...\n"
                + "  at Shop.spin(Shop.java:2)\n".repeat(3);

        assertThat(digest(parse(deep.getBytes(StandardCharsets.UTF_8)), Optional.empty()))
                .contains("RUNNABLE\n" + shown + "\"old\"");
        assertThat(digest(
                        parse((DeathCause.DEADLOCK_REPORT + "\n\"main\":\n" + frames).getBytes(StandardCharsets.UTF_8)),
                        Optional.empty()))
                .endsWith("\"main\":\n" + shown.stripTrailing());
    }

    @Test
    void keepsLittleOfAHugeDump() throws IOException {
        String huge = DUMP.formatted(1).repeat(5000)
                + "x".repeat(1 << 20)
                + '\n'
                + DeathCause.DEADLOCK_REPORT
                + "\ny".repeat(9999);
        ThreadDump dump = parse(huge.getBytes(StandardCharsets.UTF_8));
        assertThat(dump.threads()).hasSize(4096);
        assertThat(digest(dump, Optional.empty()))
                .startsWith(DeathCause.DEADLOCK_REPORT)
                .hasLineCount(200);
    }

    @Test
    void noContentMakesItFail() throws IOException {
        long seed = Long.getLong("troupe.random.seed", 1);
        Random random = new Random(seed);
        for (int round = 0; round < 10_000; round++) {
            byte[] content = dump(round);
            for (int changes = random.nextInt(20); changes >= 0; changes--) {
                int edge = new int[] {'\n', '"', '9', '\t', random.nextInt()}[random.nextInt(5)];
                content[random.nextInt(content.length)] = (byte) edge;
            }
            assertThat(digest(parse(content), Optional.empty()))
                    .as("seed %d, round %d", seed, round)
                    .startsWith("The JVM found no deadlock");
        }
    }
}
