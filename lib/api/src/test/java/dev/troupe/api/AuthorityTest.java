package dev.troupe.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AuthorityTest {

    @Test
    void onlyAnIpv6AddressIsInBrackets() {
        assertThat(Authority.of("api.example", 80)).isEqualTo("api.example:80");
        assertThat(Authority.of("10.0.0.1", 80)).isEqualTo("10.0.0.1:80");
        assertThat(Authority.of("fd00::1", 80)).isEqualTo("[fd00::1]:80");
        assertThat(Authority.of("[fd00::1]", 80)).isEqualTo("[fd00::1]:80");
        assertThat(Authority.https("fd00::1", 6443).getPort()).isEqualTo(6443);
    }

    @Test
    void theHostHasNoBrackets() {
        assertThat(Authority.host("[fd00::1]:80")).isEqualTo("fd00::1");
        assertThat(Authority.host("[fd00::1]")).isEqualTo("fd00::1");
        assertThat(Authority.host("10.0.0.1:80")).isEqualTo("10.0.0.1");
        assertThat(Authority.host("api.example")).isEqualTo("api.example");
    }

    @Test
    void allNotationsOfAnAddressBecomeOne() {
        assertThat(Authority.canonical("[FD00:0:0:0:0:0:0:01]")).isEqualTo("fd00::1");
        assertThat(Authority.canonical("api.example")).isEqualTo("api.example");
    }
}
