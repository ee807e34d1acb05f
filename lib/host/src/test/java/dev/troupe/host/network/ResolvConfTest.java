package dev.troupe.host.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResolvConfTest {
    /** The file of Ubuntu 24.04, without its comments. */
    private static final String STUB = "nameserver 127.0.0.53\noptions edns0 trust-ad\nsearch .\n";

    @TempDir
    Path directory;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    @Test
    void isReadAsTheResolverReadsIt() {
        assertThat(
                        ResolvConf.parse(
                                "# no\n; nor this\nnameserver\t192.0.2.1\n nameserver ::1 # home\nsearch a b\noptions ndots:2 rotate\n"))
                .isEqualTo(
                        new ResolvConf(List.of("192.0.2.1", "::1"), List.of("a", "b"), List.of("ndots:2", "rotate")));
        assertThat(ResolvConf.parse(STUB).searches()).isEmpty();
    }

    @Test
    void othersAskWhomTheLoopbackServerAsks() throws IOException {
        Path none = directory.resolve("none");
        Path stub = file("stub", STUB);
        Path behind = file("behind", "nameserver 192.0.2.53\nsearch example.org\n");
        assertThat(ResolvConf.readForOthers(stub, List.of(none, behind)))
                .isEqualTo(new ResolvConf(List.of("192.0.2.53"), List.of("example.org"), List.of()));
        Path mixed = file("mixed", "nameserver 127.0.0.1\nnameserver 192.0.2.7\n");
        assertThat(ResolvConf.readForOthers(mixed, List.of(behind)).servers()).containsExactly("192.0.2.7");
    }

    @Test
    void findsTheLoopbackAddressesThatProgramsAsk() {
        String all = "nameserver 127.0.0.11\nnameserver 192.0.2.7\nnameserver 0.0.0.0\nnameserver ::1\n";
        assertThat(ResolvConf.parse(all).loopbackServers()).containsExactly("127.0.0.11", "127.0.0.1", "::1");
        assertThat(ResolvConf.parse("search example.org\n").loopbackServers()).containsExactly("127.0.0.1");
    }

    @Test
    void thereMayBeNobodyForOthers() throws IOException {
        Path stub = file("stub", STUB);
        assertThat(ResolvConf.readForOthers(stub, List.of(stub)))
                .isEqualTo(new ResolvConf(List.of(), List.of(), List.of("edns0", "trust-ad")));
        assertThat(ResolvConf.readForOthers(directory.resolve("none"), List.of())
                        .servers())
                .isEmpty();
    }
}
