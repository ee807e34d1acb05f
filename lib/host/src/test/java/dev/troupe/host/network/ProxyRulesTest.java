package dev.troupe.host.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyRulesTest {
    private static Optional<HttpProxy> proxy(String url, Map<String, String> environment) {
        return new ProxyRules(environment, List.of("10.96.0.0/12", ".svc")).proxyFor(URI.create(url));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                    | https://example.org          | true
            ''                    | https://localhost:8443       | false
            ''                    | https://127.0.0.53           | false
            ''                    | https://[::1]                | false
            ''                    | https://10.100.0.1           | false
            ''                    | https://hook.shop.svc        | false
            *                     | https://example.org          | false
            a.org, Example.org    | https://EXAMPLE.org          | false
            example.org           | https://id.example.org       | false
            example.org           | https://badexample.org       | true
            .example.org          | https://example.org          | true
            .example.org          | https://id.example.org       | false
            *.example.org         | https://id.example.org       | false
            example.org:443       | https://example.org          | false
            example.org:443       | https://example.org:8443     | true
            192.0.2.7             | https://192.0.2.7:8443       | false
            2.7                   | https://192.0.2.7            | true
            192.0.2.9/24          | https://192.0.2.7            | false
            192.0.2.0/30          | https://192.0.2.7            | true
            0.0.0.0/0             | https://example.org          | true
            2001:db8::/32         | https://[2001:db8::1]        | false
            2001:db8:0::1         | https://[2001:db8::1]        | false
            [2001:db8::1]:8443    | https://[2001:db8::1]:8443   | false
            [2001:db8::1]:8443    | https://[2001:db8::1]        | true
            ,:80,/,[,a:99999      | https://example.org          | true
            """)
    void callsDirectlyWhatIsExcepted(String exceptions, String url, boolean proxied) {
        assertThat(proxy(url, Map.of("HTTPS_PROXY", "proxy:3128", "no_proxy", exceptions))
                        .isPresent())
                .isEqualTo(proxied);
    }

    @Test
    void eachSchemeHasItsVariableAndUpperCaseWins() {
        Map<String, String> environment = Map.of("HTTP_PROXY", "a:1", "http_proxy", "b:2", "https_proxy", "c:3");
        assertThat(proxy("http://example.org", environment)).contains(new HttpProxy("a", 1, "", ""));
        assertThat(proxy("https://example.org", environment)).contains(new HttpProxy("c", 3, "", ""));
        assertThat(proxy("https://example.org", Map.of("HTTP_PROXY", "a:1"))).isEmpty();
    }

    @Test
    void readsAPasswordAndNeverShowsIt() {
        HttpProxy proxy = HttpProxy.parse("http://me:p%40s:s+@my_proxy/");
        assertThat(proxy)
                .isEqualTo(new HttpProxy("my_proxy", 80, "me", "p@s:s+"))
                .hasToString("my_proxy:80");
        assertThat(HttpProxy.parse("[2001:db8::1]:3128")).hasToString("[2001:db8::1]:3128");
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://me:secret@a:1", "https://a", "me:secret@a:b", "me:%secret@a", "http://"})
    void doesNotBypassAProxyThatItCannotUse(String value) {
        assertThatThrownBy(() -> HttpProxy.parse(value)).message().doesNotContain("secret");
        assertThat(proxy("https://example.org", Map.of("HTTPS_PROXY", value))).contains(ProxyRules.UNUSABLE);
        assertThat(proxy("https://example.org", Map.of("HTTPS_PROXY", value, "NO_PROXY", "example.org")))
                .isEmpty();
    }
}
