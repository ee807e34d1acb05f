package dev.troupe.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

class DnsForwarderTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Upstream first = new Upstream(Rcode.NOERROR);
    private final Upstream second = new Upstream(Rcode.NXDOMAIN);
    private final DnsForwarder forwarder = asking(first, second);

    /** Sends nothing, and is known by its response code. Clients wait for {@link #send} only. */
    private static final class Upstream extends SimpleResolver {
        private final int code;
        private final List<String> timedOut = new ArrayList<>();
        private boolean dead;

        Upstream(int code) {
            super(InetAddress.getLoopbackAddress());
            this.code = code;
        }

        @Override
        public Message send(Message query) throws IOException {
            String name = query.getQuestion().getName().toString();
            if (dead || (code == Rcode.NOERROR && name.startsWith("slow."))) {
                timedOut.add(name);
                throw new IOException("Timed out");
            }
            return DnsAnswers.plain(query, code);
        }

        @Override
        public CompletionStage<Message> sendAsync(Message query) {
            return dead ? new CompletableFuture<>() : CompletableFuture.completedFuture(DnsAnswers.plain(query, code));
        }
    }

    private DnsForwarder asking(Resolver... servers) {
        return new DnsForwarder(() -> List.of(servers), nanos::get, 3600, 100_000);
    }

    private static Message query(String name, int type) {
        return Message.newQuery(Record.newRecord(Name.fromConstantString(name), type, DClass.IN));
    }

    private int askLater(String name) {
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        return forwarder.ask(query(name, Type.A)).getRcode();
    }

    @Test
    void aDeadServerDelaysOneQueryAndIsAskedAgainWhenItIsBack() {
        first.dead = true;
        for (int i = 0; i < 100; i++) {
            assertThat(askLater(i + ".example.")).isEqualTo(second.code);
        }
        assertThat(first.timedOut).containsExactly("0.example.");

        first.dead = false;
        askLater("probe.example.");

        assertThat(askLater("back.example.")).isEqualTo(first.code);
    }

    @Test
    void aQueryThatComesBackIsNotSentAgain() {
        CompletableFuture<DnsForwarder> looping = new CompletableFuture<>();
        AtomicLong sent = new AtomicLong();
        CompletableFuture<Message> ofLoop = new CompletableFuture<>();
        looping.complete(asking(new SimpleResolver(InetAddress.getLoopbackAddress()) {
            @Override
            public Message send(Message query) {
                if (sent.incrementAndGet() == 1) {
                    Thread back = Thread.ofPlatform()
                            .daemon()
                            .start(() -> ofLoop.complete(looping.join().ask(query)));
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> ofLoop.isDone() || LockSupport.getBlocker(back) != null);
                }
                return DnsAnswers.plain(query, Rcode.SERVFAIL);
            }
        }));
        assertThat(looping.join().ask(query("a.example.", Type.A)).getRcode()).isEqualTo(Rcode.SERVFAIL);
        assertThat(ofLoop).succeedsWithin(Duration.ofMinutes(1));
        assertThat(sent).hasValue(1);
    }

    @Test
    void oneSlowNameDoesNotChangeTheOrder() {
        assertThat(askLater("slow.example.")).isEqualTo(second.code);
        assertThat(askLater("quick.example.")).isEqualTo(first.code);
    }

    @Test
    void silentServersAreStillAskedIfNoOtherAnswers() {
        first.dead = true;
        second.dead = true;
        assertThat(askLater("a.example.")).isEqualTo(Rcode.SERVFAIL);
        second.dead = false;
        assertThat(askLater("b.example.")).isEqualTo(second.code);
        assertThat(askLater("c.example.")).isEqualTo(second.code);
        assertThat(first.timedOut).containsExactly("a.example.", "b.example.");
    }

    @Test
    void aBareNameThatNobodyResolvesDoesNotExist() {
        for (DnsForwarder failing :
                List.of(asking(), asking(new Upstream(Rcode.REFUSED)), asking(new Upstream(Rcode.SERVFAIL)))) {
            assertThat(failing.ask(query("db.", Type.A)).getRcode()).isEqualTo(Rcode.NXDOMAIN);
            assertThat(failing.ask(query("db.", Type.AAAA)).getRcode()).isEqualTo(Rcode.NXDOMAIN);
            assertThat(failing.ask(query("db.example.", Type.A)).getRcode()).isIn(Rcode.REFUSED, Rcode.SERVFAIL);
            assertThat(failing.ask(query("com.", Type.NS)).getRcode()).isIn(Rcode.REFUSED, Rcode.SERVFAIL);
        }
        assertThat(askLater("printer.")).isEqualTo(first.code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.53           | 192.0.2.1 192.0.2.2 | 192.0.2.1 192.0.2.2
            127.0.0.53 192.0.2.1 | 192.0.2.1           | 192.0.2.1
            127.0.0.53           | 127.0.0.1           | local:127.0.0.1
            127.0.0.53           | ''                  | local:127.0.0.53
            127.0.0.54           | 192.0.2.1           | local:127.0.0.54
            127.0.0.1 192.0.2.9  | 192.0.2.1           | local:127.0.0.1 192.0.2.9
            """)
    void theUpstreamServersOfResolvedTakeItsPlace(String own, String behind, String expected, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("own"), own.replaceAll("(\\S+)", "nameserver $1\n"));
        Path upstream = Files.writeString(directory.resolve("behind"), behind.replaceAll("(\\S+)", "nameserver $1\n"));
        assertThat(new UpstreamServers(file, upstream, directory.resolve("no-sockets"), "10.96.0.10", true, nanos::get)
                        .get())
                .map(server -> (server instanceof LocalResolver ? "local:" : "")
                        + ((SimpleResolver) server).getAddress().getAddress().getHostAddress())
                .containsExactly(expected.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            127.0.0.53 | AA AD | 0  | A    | 192.0.2.1 | NXDOMAIN
            127.0.0.53 | RA    | 0  | A    | 127.0.0.2 | NXDOMAIN
            127.0.0.54 | RA    | 0  | AAAA | ::1       | NXDOMAIN
            127.0.0.53 | RA    | 0  | A    | 192.0.2.1 | NOERROR
            127.0.0.54 | AA AD | 60 | A    | 192.0.2.1 | NOERROR
            127.0.0.1  | AA AD | 0  | A    | 127.0.1.1 | NXDOMAIN
            127.0.0.1  | AA AD | 0  | A    | 192.0.2.1 | NOERROR
            127.0.0.54 | AA    | 0  | A    | 192.0.2.1 | NOERROR
            """)
    void podsGetNoAnswerThatIsForTheMachineOnly(String at, String flags, int ttl, String type, String data, String code)
            throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.ofLiteral(at))) {
            socket.setSoTimeout(20_000);
            DnsForwarder local = asking(new LocalResolver((InetSocketAddress) socket.getLocalSocketAddress()));
            Message query = query("node-1.example.", Type.value(type));
            CompletableFuture<Message> answer = CompletableFuture.supplyAsync(
                    () -> local.ask(query), work -> Thread.ofVirtual().start(work));
            DatagramPacket packet = new DatagramPacket(new byte[512], 512);
            socket.receive(packet);
            Message asked = new Message(packet.getData());
            Message said = DnsAnswers.plain(asked, Rcode.NOERROR);
            for (String flag : flags.split(" ", -1)) {
                if (!flag.equals("AD") || asked.getHeader().getFlag(Flags.AD)) {
                    said.getHeader().setFlag(Flags.value(flag));
                }
            }
            Name name = query.getQuestion().getName();
            said.addRecord(Record.fromString(name, Type.value(type), DClass.IN, ttl, data, Name.root), Section.ANSWER);
            packet.setData(said.toWire());
            socket.send(packet);

            assertThat(Rcode.string(answer.join().getRcode())).isEqualTo(code);
            assertThat(answer.join().getSection(Section.ANSWER)).hasSize(code.equals("NOERROR") ? 1 : 0);
        }
    }

    @Test
    void theCacheCountsBytes() {
        List<String> asked = new ArrayList<>();
        DnsForwarder caching = asking(new SimpleResolver(InetAddress.getLoopbackAddress()) {
            @Override
            public Message send(Message query) {
                Name name = query.getQuestion().getName();
                asked.add(name.toString());
                Message answer = DnsAnswers.plain(query, Rcode.NOERROR);
                answer.addRecord(Record.newRecord(name, Type.NULL, DClass.IN, 60, new byte[40_000]), Section.ANSWER);
                return answer;
            }
        });
        List.of("a.", "b.", "a.", "c.", "a.", "b.").forEach(name -> caching.ask(query(name, Type.NULL)));
        assertThat(asked).containsExactly("a.", "b.", "c.", "b.");
    }

    @Test
    void resolvedIsAskedWhereItHasItsSecondAddress(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("own"), "nameserver 127.0.0.53\n");
        Path upstream = Files.writeString(directory.resolve("behind"), "nameserver 192.0.2.1\n");
        Path sockets = Files.writeString(directory.resolve("udp"), " 1203: 3600007F:0035 00000000:0000 07\n");
        assertThat(new UpstreamServers(file, upstream, sockets, "10.96.0.10", true, nanos::get).get())
                .map(server ->
                        ((SimpleResolver) server).getAddress().getAddress().getHostAddress())
                .containsExactly("127.0.0.54");
    }
}
