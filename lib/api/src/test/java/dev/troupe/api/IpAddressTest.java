package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpAddressTest {
    @ParameterizedTest
    @CsvSource({
        "10.9.8.7, 10.9.8.7",
        "0.0.0.0, 0.0.0.0",
        "255.255.255.255, 255.255.255.255",
        "2001:DB8::FFFF, 2001:db8::ffff",
        "2001:0db8:0:0:1:0:0:1, 2001:db8::1:0:0:1",
        "::, ::",
        "::1, ::1",
        "fe80::, fe80::",
        "1:0:2:3:4:5:6:7, 1:0:2:3:4:5:6:7",
        "64:ff9b::10.0.0.1, 64:ff9b::a00:1"
    })
    void hasOneSpelling(String text, String spelling) {
        IpAddress address = IpAddress.parse(text);
        assertThat(address).hasToString(spelling);
        assertThat(IpAddress.of(address.toInetAddress())).isEqualTo(address);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10",
                "10.1",
                "10.0.0.08",
                "010.0.0.8",
                "10.0.0.256",
                "10.0.0.1.2",
                "10.0.0.",
                ".10.0.0",
                "10..0.1",
                "10.0.0.1 ",
                "10.0.0.1\n",
                "10.0.0.1 accept; flush ruleset",
                "10.0.0.1, 10.0.0.2",
                "-1.0.0.1",
                "١.0.0.1",
                "::ffff:10.1.2.3",
                "::1.2.3.04",
                "fe80::1%eth0",
                ":::",
                "1:2:3:4:5:6:7:8:9",
                "12345::",
                "localhost"
            })
    void refusesWhatIsNone(String text) {
        assertThat(IpAddress.read(text)).isEmpty();
        assertThatThrownBy(() -> IpAddress.parse(text)).hasMessageContaining("not an IP address");
    }

    @Test
    void agreesWithJavaOnEveryAddress() throws Exception {
        long seed = Long.getLong("troupe.random.seed", 1);
        Random random = new Random(seed);
        for (int i = 0; i < 2000; i++) {
            byte[] bytes = new byte[random.nextBoolean() ? 4 : 16];
            random.nextBytes(bytes);
            for (int zeros = random.nextInt(bytes.length + 1); zeros > 0; zeros--) {
                bytes[random.nextInt(bytes.length)] = 0;
            }
            InetAddress address = InetAddress.getByAddress(bytes);
            assertThat(IpAddress.parse(address.getHostAddress()))
                    .as("seed %d", seed)
                    .isEqualTo(IpAddress.of(address));
            assertThat(IpAddress.parse(IpAddress.of(address).toString())).isEqualTo(IpAddress.of(address));
        }
    }

    @Test
    void hasAnOrder() {
        assertThat(IpAddress.parse("9.0.0.1")).isLessThan(IpAddress.parse("10.0.0.1"));
        assertThat(IpAddress.parse("200.0.0.1")).isLessThan(IpAddress.parse("::1"));
        assertThat(IpAddress.parse("::1")).isLessThan(IpAddress.parse("ff00::"));
    }
}
