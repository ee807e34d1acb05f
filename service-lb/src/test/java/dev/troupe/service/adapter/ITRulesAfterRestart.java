package dev.troupe.service.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.IpFamily;
import dev.troupe.host.network.Nftables;
import dev.troupe.service.Addressing;
import dev.troupe.service.NftablesProxier;
import dev.troupe.service.plan.MasqueradeConfig;
import dev.troupe.service.plan.NftFamily;
import dev.troupe.service.plan.ServicePort;
import dev.troupe.service.plan.ServicePort.Backend;
import dev.troupe.service.plan.ServicePort.Outside;
import dev.troupe.service.plan.ServiceTable;
import dev.troupe.testkit.HostProgram;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** What a node that starts does to the tables of its earlier run. A table or rule that is made again gets a new handle. */
@ParameterizedClass
@EnumSource(IpFamily.class)
class ITRulesAfterRestart {
    private final String node = "restart-n-" + ProcessHandle.current().pid();
    private final String fresh = "restart-f-" + ProcessHandle.current().pid();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Addressing at;
    private final NftFamily words;

    ITRulesAfterRestart(IpFamily family) {
        at = new Addressing(family);
        words = NftFamily.of(family);
    }

    @BeforeEach
    void create() {
        HostProgram.run("ip", "netns", "add", node);
        HostProgram.run("ip", "netns", "add", fresh);
    }

    @AfterEach
    void takeAway() {
        HostProgram.run("ip", "netns", "delete", node);
        HostProgram.run("ip", "netns", "delete", fresh);
    }

    @Test
    void aTableThatHasNotChangedStays() {
        run(node, 3);
        String before = withHandles("ruleset");

        run(node, 3);

        assertThat(withHandles("ruleset")).isEqualTo(before).contains(at.text("10.89.1.3"));
        assertThat(warnings).isEmpty();
    }

    @Test
    void ofAChangedTableOnlyTheDifferenceIsWritten() {
        run(node, 3);
        String hooks = withHandles(words.fill("chain $ip troupe prerouting"));
        for (int backends : new int[] {5, 2, 0, 1}) {
            run(node, backends);

            nft(fresh, "flush ruleset");
            run(fresh, backends);
            assertThat(parts(node)).isEqualTo(parts(fresh));
            assertThat(withHandles(words.fill("chain $ip troupe prerouting"))).isEqualTo(hooks);
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void whatOthersHaveChangedIsRepaired() {
        run(node, 3);
        List<String> before = parts(node);
        nft(node, words.fill("delete chain $ip troupe postrouting; insert rule $ip troupe services drop"));

        run(node, 3);

        assertThat(parts(node)).isEqualTo(before);
        assertThat(warnings).isEmpty();
    }

    @Test
    void aTableWhoseTypesDifferIsReplaced() throws IOException {
        nftables(node).apply(words.fill("add table $ip troupe\nadd set $ip troupe host_ports { type ether_addr; }\n"));
        run(fresh, 3);

        run(node, 3);

        assertThat(parts(node)).isEqualTo(parts(fresh));
    }

    @Test
    void theRulesStayWhileNoServicesAreKnown() {
        run(node, 3);
        String before = withHandles("ruleset");

        start(node);
        start(fresh);

        assertThat(withHandles("ruleset")).isEqualTo(before);
        assertThat(nft(fresh, "list ruleset")).contains("masquerade");
    }

    private NftablesProxier start(String namespace) {
        NftablesProxier packets = new NftablesProxier(
                new MasqueradeConfig(
                        at.network("10.89.1.0/28"),
                        List.of(at.network("10.89.0.0/16")),
                        at.network("10.96.0.0/12"),
                        true),
                nftables(namespace)::apply,
                flow -> {},
                () -> {});
        packets.keepEarlierRules();
        packets.replaceAll(List.of()).toCompletableFuture().join();
        return packets;
    }

    /** A run of the node with Services that use every kind of rule. */
    private void run(String namespace, int backends) {
        start(namespace)
                .balance(Map.of(
                        "default/plain", service(1, "udp", false, 0, backends),
                        "default/local", service(2, "tcp", true, 0, backends),
                        "default/sticky", service(3, "tcp", false, 60, backends)))
                .toCompletableFuture()
                .join();
    }

    private ServiceTable service(int number, String protocol, boolean local, int affinitySeconds, int backends) {
        return ServiceTable.of(List.of(new ServicePort(
                "default/" + number,
                protocol,
                at.address("10.96.1." + number),
                80,
                false,
                new Outside(
                        30_000 + number,
                        local,
                        List.of(),
                        List.of(at.address("192.0.2." + number)),
                        List.of(at.network("198.51.100.0/24"))),
                affinitySeconds,
                IntStream.range(2, 2 + backends)
                        .mapToObj(i -> new Backend(at.address("10.89.1." + i), 8080, true))
                        .toList())));
    }

    private Nftables nftables(String namespace) {
        return new Nftables(List.of("ip", "netns", "exec", namespace), warnings::add);
    }

    /** The sets and chains, in an order that does not depend on their age. */
    private List<String> parts(String namespace) {
        return List.of(nft(namespace, words.fill("list table $ip troupe")).split("\n\n|\n}\n", -1)).stream()
                .sorted()
                .toList();
    }

    private String withHandles(String what) {
        return HostProgram.run("ip", "netns", "exec", node, "nft", "--handle", "list " + what);
    }

    private String nft(String namespace, String command) {
        return HostProgram.run("ip", "netns", "exec", namespace, "nft", command);
    }
}
