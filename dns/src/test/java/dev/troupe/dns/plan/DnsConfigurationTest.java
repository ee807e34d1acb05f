package dev.troupe.dns.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;

class DnsConfigurationTest {
    private static final ServerBlocks.Site SITE = new ServerBlocks.Site("cluster.local", "10.96.0.10");

    private static SortedMap<String, String> data(String key, String text) {
        return new TreeMap<>(Map.of(key, text));
    }

    private static DnsConfiguration.Result custom(String key, String text) {
        return DnsConfiguration.of(Map.of("coredns-custom", data(key, text.replace(';', '\n'))), SITE);
    }

    @Test
    void threeConfigMapsBecomeOneCorefile() {
        SortedMap<String, String> main = data("Corefile", """
            .:8053 { # the Service leads port 53 here
                health { lameduck 5s }
                kubernetes cluster.local in-addr.arpa ip6.arpa {
                    pods insecure
                    fallthrough in-addr.arpa ip6.arpa
                }
                hosts /etc/coredns/NodeHosts {
                    fallthrough
                }
                import /etc/coredns/custom/*.override
                forward . /etc/resolv.conf
                cache 30 { disable denial cluster.local }
            }
            import /etc/coredns/custom/*.server
            """);
        main.put("NodeHosts", "192.0.2.1 node-1\r\n");
        SortedMap<String, String> custom = data("a.server", "corp:8053 { forward . [fd00::1]:54 }");
        custom.put("b.override", "rewrite name a.x b.x");
        SortedMap<String, String> old = data("stubDomains", "{\"lab\": [\"192.0.2.2\"]}");
        old.put("upstreamNameservers", "[\"192.0.2.3\"]");
        DnsConfiguration.Result result =
                DnsConfiguration.of(Map.of("coredns", main, "coredns-custom", custom, "kube-dns", old), SITE);
        assertThat(result.remarks()).isEmpty();
        assertThat(result.text()).isEqualTo("""
            . {
              health {
                lameduck 5s
              }
              kubernetes cluster.local in-addr.arpa ip6.arpa {
                pods insecure
                fallthrough in-addr.arpa ip6.arpa
              }
              hosts /etc/coredns/NodeHosts {
                192.0.2.1 node-1
                fallthrough
              }
              rewrite name a.x b.x
              forward . 192.0.2.3
              forward . /etc/resolv.conf
              cache 30 {
                disable denial cluster.local
              }
            }
            corp {
              forward . [fd00::1]:54
            }
            lab {
              forward . 192.0.2.2
              cache 30
            }
            """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.override | errors;log                               | line 2: the plugin log is ignored
        a.override | rewrite ttl a.x 5                        | line 1: rewrite ttl is ignored
        a.override | forward . 192.0.2.1 {;policy random;}    | line 2: the option policy random is ignored
        a.override | hosts {;192.0.2.300 a.x;fallthrough;}    | line 2: 192.0.2.300 is ignored
        a.override | hosts {;192.0.2.3 a.x;}                  | line 1: hosts has no fallthrough
        a.override | hosts /etc/more { fallthrough }          | line 1: the file /etc/more is ignored
        a.override | kubernetes other.local                   | line 1: the zone other.local. is ignored
        a.server   | x {;hosts {;192.0.2.3 a.y;};}            | line 3: a.y is ignored
        a.server   | ;tls://x { forward . 192.0.2.1 }         | line 2: tls://x is ignored
        a.server   | x {;import common;}                      | line 2: import common is ignored
        a.override | template IN A { answer "{{ .Remote }}" } | line 1: the template is ignored: only .Name
        a.override | template IN A { answer "x A 1.2.3" }     | line 1: the template is ignored: "x A 1.2.3" is not a record
        a.override | template IN A { answer "x NO 1" }        | line 1: the template is ignored
        a.conf     | x { forward . 192.0.2.1 }                | line 1: the key is ignored
        """)
    void whatIsLeftOutIsToldWithItsLine(String key, String text, String remark) {
        assertThat(custom(key, text).remarks())
                .singleElement()
                .asString()
                .startsWith("ConfigMap coredns-custom, key " + key + ", " + remark);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.server   | ;x {;forward . 192.0.2.1                 | line 2: the { is never closed
        a.server   | x { errors };}                           | line 2: unexpected }
        a.server   | a { b { c { d { e { f } } } } }          | line 1: unexpected {
        a.server   | forward . 192.0.2.1                      | line 1: expected zones
        a.server   | x { errors };X. { errors }               | line 2: the zone x. has a server block already
        a.server   | x..y { errors }                          | line 1: not a domain name
        a.override | ;rewrite name "a.x b.x                   | line 2: the quote is never closed
        a.override | forward .                                | line 1: forward needs a domain
        a.override | forward . dns.example                    | line 1: cannot forward to dns.example
        a.override | forward . 192.0.2.1:70000                | line 1: cannot forward to
        a.override | forward . tls://192.0.2.1                | speaks only plain DNS
        a.override | forward . 10.96.0.10                     | which is a loop
        a.override | cache 0                                  | positive number
        a.override | rewrite name a.x                         | too few arguments
        a.override | rewrite name glob a.x b.x                | not glob
        a.override | rewrite name regex (a b.x                | invalid regular expression
        a.override | rewrite name regex ((a{99}){99}){99} b.x | invalid regular expression
        a.override | rewrite name regex (a) {2}.x             | names a group
        a.override | rewrite name regex a b answer auto name b a | exclude each other
        """)
    void aBrokenTextIsRefusedWithItsLine(String key, String text, String cause) {
        assertThatExceptionOfType(CorefileException.class)
                .isThrownBy(() -> custom(key, text))
                .withMessageContainingAll("key " + key, cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        errors                           | 40000 | more than 256 KiB
        rewrite name a b                 | 1001  | more than 1000
        rewrite name regex a{900} b      | 12    | too large together
        forward 128.0.0.0/1 192.0.2.1    | 200   | more than 20000
        """)
    void sizesAreLimited(String line, int times, String cause) {
        assertThatExceptionOfType(CorefileException.class)
                .isThrownBy(() -> custom("a.override", (line + ";").repeat(times)))
                .withMessageContaining(cause);
    }

    @Test
    void theWorkForOneAnswerIsLimited() throws Rewritten.Failure {
        Name name = Name.fromConstantString("a.x.");
        String text = custom("a.override", "rewrite name exact a.x b.x" + " answer value z{900} y".repeat(10))
                .text();
        Rewritten rewritten =
                ServerBlocks.parse(text, SITE).block(name).rewrite(name).orElseThrow();
        PTRRecord record = new PTRRecord(name, DClass.IN, 5, Name.fromConstantString(("a".repeat(60) + ".").repeat(4)));
        assertThat(rewritten.restore(record)).isEqualTo(record);
        assertThatExceptionOfType(Rewritten.Failure.class).isThrownBy(() -> {
            for (int i = 0; i < 10; i++) {
                rewritten.restore(record);
            }
        });
    }
}
