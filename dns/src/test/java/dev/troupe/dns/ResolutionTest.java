package dev.troupe.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.dns.plan.DnsConfiguration;
import dev.troupe.dns.plan.ServerBlocks;
import dev.troupe.service.adapter.TakenPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Stub domains, hosts and rewrites. The other server is one on the loopback device; {@code @} is {@code shop.svc.cluster.local}. */
class ResolutionTest {
    private static final ServerBlocks.Site SITE = new ServerBlocks.Site("cluster.local", "10.96.0.10");

    @TempDir
    private Path directory;

    private final List<DnsServer> started = new ArrayList<>();
    private final ClusterDns dns = new ClusterDns(SITE);
    private final ClusterDns other = new ClusterDns(SITE);
    private DnsServer server;
    private String otherAddress;

    private DnsServer serve(ClusterDns names) {
        names.complete();
        started.add(
                names.serve(InetAddress.ofLiteral("127.0.0.1"), 0, directory.resolve("none"), true, new TakenPorts()));
        return started.getLast();
    }

    private void service(String name, String spec) {
        String text = "{\"metadata\":{\"namespace\":\"shop\",\"name\":\"%s\"},\"spec\":%s}".formatted(name, spec);
        dns.update("shop/" + name, Json.read(text), List.of());
    }

    @BeforeEach
    void start() {
        service(
                "web",
                "{\"clusterIP\":\"10.96.0.7\",\"ports\":[{\"name\":\"http\",\"port\":80,\"protocol\":\"TCP\"}]}");
        service("out", "{\"type\":\"ExternalName\",\"externalName\":\"db.corp\"}");
        dns.setNodes(NodeNames.parse("node-1 192.0.2.21 fd00::21"));
        server = serve(dns);
        otherAddress = "127.0.0.1:" + serve(other).port();
        otherHas("192.0.2.1 db.corp www.corp x.lab.corp a.sub.cluster.local");
    }

    @AfterEach
    void stop() {
        started.forEach(DnsServer::close);
    }

    private void otherHas(String hosts) {
        other.configure(". {\n hosts {\n " + hosts + "\n }\n}");
    }

    private void configure(String key, String text) {
        String whole = text.replace("@", "shop.svc.cluster.local")
                .replace("OTHER", otherAddress)
                .replace(';', '\n');
        dns.configure(DnsConfiguration.of(Map.of("coredns-custom", new TreeMap<>(Map.of(key, whole))), SITE)
                .text());
    }

    private static String ask(DnsServer server, String name, String type) throws IOException {
        Name full = Name.fromString(name.replace("@", "shop.svc.cluster.local"), Name.root);
        Message query = Message.newQuery(Record.newRecord(full, Type.value(type), DClass.IN));
        Message answer = new Message(server.answer(query.toWire(), true));
        assertThat(answer.getQuestion()).hasToString(query.getQuestion().toString());
        return answer.getSection(Section.ANSWER).isEmpty()
                ? Rcode.string(answer.getRcode())
                : answer.getSection(Section.ANSWER).stream()
                        .map(record -> record.getName() + " " + record.rdataToString())
                        .collect(Collectors.joining(", "))
                        .replace("shop.svc.cluster.local", "@");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rewrite name Shop.example web.@                             | sHop.example   | A | sHop.example. 10.96.0.7
        rewrite name exact shop.example web.@                       | a.shop.example | A | SERVFAIL
        rewrite name shop.example gone.@                            | shop.example   | A | NXDOMAIN
        rewrite name suffix .example .@                             | web.example    | A | web.@. 10.96.0.7
        rewrite name suffix .example .@ answer auto                 | web.example    | A | web.example. 10.96.0.7
        rewrite name prefix old web answer auto                     | old.@          | A | old.@. 10.96.0.7
        rewrite name prefix old web answer auto                     | older.@        | A | NXDOMAIN
        rewrite name substring .store. .shop. answer auto | web.store.svc.cluster.local | A | web.store.svc.cluster.local. 10.96.0.7
        rewrite name regex (.*)\\.example {1}.@ answer auto          | web.example    | A | web.example. 10.96.0.7
        rewrite stop {;name regex (.*)-1\\.x {1}.@;answer name (.*)\\.shop {1}-1.x;} | web-1.x | A | web-1.x. 10.96.0.7
        rewrite name suffix .x .@ answer auto                       | _http._tcp.web.x | SRV | _http._tcp.web.x. 0 100 80 web.x.
        rewrite name suffix .x .@ answer value (.*)\\.shop {1}.y     | _http._tcp.web.x | SRV | _http._tcp.web.@. 0 100 80 web.y.
        rewrite continue name a.x b.x;rewrite name b.x web.@        | a.x            | A | a.x. 10.96.0.7
        rewrite name a.x b.x;rewrite name b.x web.@                 | a.x            | A | SERVFAIL
        rewrite name regex (.*)\\.x {1}..y                           | a.x            | A | SERVFAIL
        rewrite name a.x db.corp;forward corp OTHER                 | a.x            | A | a.x. 192.0.2.1
        hosts {;192.0.2.5 git.x;fallthrough;}                       | git.x          | A | git.x. 192.0.2.5
        hosts {;192.0.2.5 git.x;fallthrough;}                       | git.x          | AAAA | NOERROR
        hosts {;fd00::5 *.x;fallthrough;}                           | any.x          | AAAA | any.x. fd00:0:0:0:0:0:0:5
        hosts {;192.0.2.5 git.x;}                                   | 5.2.0.192.in-addr.arpa | PTR | 5.2.0.192.in-addr.arpa. git.x.
        hosts {;192.0.2.5 git.x;no_reverse;}                        | 5.2.0.192.in-addr.arpa | PTR | SERVFAIL
        hosts {;192.0.2.5 git.x;fallthrough;};forward . OTHER       | db.corp        | A | db.corp. 192.0.2.1
        hosts {;192.0.2.5 git.x;};forward . OTHER                   | db.corp        | A | SERVFAIL
        hosts {;192.0.2.5 git.x;};forward . OTHER                   | web.@          | A | web.@. 10.96.0.7
        forward corp OTHER { force_tcp }                            | db.corp        | A | db.corp. 192.0.2.1
        forward corp OTHER { except lab.corp }                      | x.lab.corp     | A | SERVFAIL
        forward corp OTHER                                          | out.@          | A | out.@. db.corp., db.corp. 192.0.2.1
        rewrite name db.corp out.@                                  | db.corp        | A | db.corp. db.corp.
        """)
    void overridesChangeAllNames(String rules, String name, String type, String expected) throws IOException {
        configure("a.override", rules);
        assertThat(ask(server, name, type)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        corp:53 {;errors;cache 30;forward . OTHER;}                        | db.corp      | A | db.corp. 192.0.2.1
        corp { forward . OTHER };lab.corp {;hosts { 192.0.2.9 x.lab.corp };} | x.lab.corp | A | x.lab.corp. 192.0.2.9
        a.x,;dns://corp:53;{;forward . OTHER;}                             | db.corp      | A | db.corp. 192.0.2.1
        x { template IN A { answer "{{ .Name }} 60 IN A 192.0.2.7" } }     | a.B.x        | A | a.B.x. 192.0.2.7
        x { template IN A { answer "{{ .Name }} 60 IN A 192.0.2.7" } }     | a.x          | AAAA | NOERROR
        x { template IN ANY { answer "{{.Name}} CNAME web.@" } }           | a.x          | A | a.x. web.@., web.@. 10.96.0.7
        x { template IN ANY { answer "{{.Name}} CNAME b.{{.Zone}}" } }     | a.x          | A | a.x. b.x., b.x. b.x.
        x { template IN A {;match ^(.)-(?P<b>.);answer "{{.Name}} A 10.0.{{ index .Match 1 }}.{{ .Group.b }}";} } | 1-2.x | A | 1-2.x. 10.0.1.2
        x { template IN A { answer "{{.Name}} A {{ .Group.b }}" } }        | a.x          | A | SERVFAIL
        . { template ANY ANY corp { rcode NXDOMAIN };forward . OTHER }     | db.corp      | A | NXDOMAIN
        corp { template IN A {;match ^www;fallthrough;};forward . OTHER }  | db.corp      | A | db.corp. 192.0.2.1
        corp { template IN A { match ^www };forward . OTHER }              | db.corp      | A | SERVFAIL
        x { rewrite name regex (.*).x node-1 answer auto }                 | id.x         | A | id.x. 192.0.2.21
        x { errors }                                                       | Node-1       | AAAA | Node-1. fd00:0:0:0:0:0:0:21
        x { rewrite name regex ^(.*\\.)?home\\.x\\.$ web.@ answer auto }      | id.home.x    | A | id.home.x. 10.96.0.7
        corp:5353 { forward . OTHER }                                      | db.corp      | A | SERVFAIL
        192.0.0.0/22 { forward . OTHER } | 1.2.0.192.in-addr.arpa | PTR | 1.2.0.192.in-addr.arpa. db.corp., 1.2.0.192.in-addr.arpa. www.corp., 1.2.0.192.in-addr.arpa. x.lab.corp., 1.2.0.192.in-addr.arpa. a.sub.cluster.local.
        local { forward . OTHER }                                          | web.@        | A | web.@. 10.96.0.7
        sub.cluster.local { forward . OTHER }                       | a.sub.cluster.local | A | a.sub.cluster.local. 192.0.2.1
        x {;rewrite name a.x db.corp;forward . 127.0.0.1;};corp { forward . OTHER } | a.x | A | a.x. 192.0.2.1
        x {;rewrite name a.x b.y;forward . 10.96.0.10;};y {;rewrite name b.y a.x;forward . 10.96.0.10;} | a.x | A | SERVFAIL
        x {;rewrite name suffix .x .a.x;forward . 10.96.0.10:53;}          | a.x          | A | SERVFAIL
        corp { forward . 10.96.0.10 OTHER }                                | db.corp      | A | db.corp. 192.0.2.1
        """)
    void theBlockWithTheLongestZoneAnswers(String rules, String name, String type, String expected) throws IOException {
        configure("a.server", rules);
        assertThat(ask(server, name, type)).isEqualTo(expected);
    }

    @Test
    void newRulesHaveNoAnswersOfTheFormerOnes() throws IOException {
        configure("a.server", "corp {;forward . OTHER;cache;}");
        assertThat(ask(server, "db.corp", "A")).isEqualTo("db.corp. 192.0.2.1");
        otherHas("192.0.2.2 db.corp");
        assertThat(ask(server, "db.corp", "A")).as("cached").isEqualTo("db.corp. 192.0.2.1");
        configure("a.server", "corp {;forward . OTHER;}");
        assertThat(ask(server, "db.corp", "A")).isEqualTo("db.corp. 192.0.2.2");
        otherHas("192.0.2.3 db.corp");
        assertThat(ask(server, "db.corp", "A")).as("without cache").isEqualTo("db.corp. 192.0.2.3");
    }

    @Test
    void aStandInHasTheRules() throws IOException {
        long before = dns.changes();
        configure("a.override", "rewrite name regex \"^(w[^ #]b)\\.x\" {1}.@ answer auto");
        assertThat(dns.changes()).isGreaterThan(before);
        dns.save(directory.resolve("names.zone"));
        ClusterDns standIn = new ClusterDns(SITE);
        standIn.load(directory.resolve("names.zone"));
        assertThat(ask(serve(standIn), "node-1", "A")).isEqualTo("node-1. 192.0.2.21");
        assertThat(ask(serve(standIn), "web.x", "A")).isEqualTo("web.x. 10.96.0.7");
    }

    @Test
    void aNodeStandsInForOthersOnlyWithTheRules() {
        assertThat(dns.isServing()).isFalse();
        assertThat(dns.completion()).isNotDone();
        dns.completeRules();
        assertThat(dns.isServing()).isTrue();
        assertThat(dns.completion()).isCompleted();
    }
}
