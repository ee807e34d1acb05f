package dev.troupe.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.protocol.network.HostPorts.Forwarding;
import dev.troupe.protocol.network.HostPorts.HostPort;
import dev.troupe.service.plan.MasqueradeConfig;
import dev.troupe.service.plan.NftablesScript;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NftablesProxierTest {
    private final List<String> scripts = new CopyOnWriteArrayList<>();
    private final AtomicInteger opened = new AtomicInteger();
    private String refusal = "";
    private final NftablesProxier packets = new NftablesProxier(
            new MasqueradeConfig(IpNetwork.parse("10.244.1.0/24"), List.of()),
            script -> {
                if (!refusal.isEmpty()) {
                    throw new IOException(refusal);
                }
                scripts.add(script);
            },
            flow -> {},
            () -> opened.incrementAndGet());

    @Test
    void installsTheWholeTableOnceAndThenSendsElements() throws Exception {
        packets.replaceAll(List.of()).toCompletableFuture().join();
        publish("a", 8080);
        publish("a", 8080);
        packets.withdraw("a").toCompletableFuture().join();
        packets.withdraw("a").toCompletableFuture().join();

        assertThat(scripts).hasSize(3);
        assertThat(scripts.get(0)).contains("hook postrouting");
        assertThat(scripts.get(1)).isEqualTo("add element ip troupe host_ports { tcp . 8080 : 10.244.1.7 . 80 }\n");
        assertThat(scripts.get(2)).startsWith("delete element");
    }

    @Test
    void theFirstUseInstallsTheTableToo() {
        packets.replaceAll(List.of()).toCompletableFuture().join();

        assertThat(scripts).singleElement().asString().contains("hook postrouting");
    }

    @Test
    void afterAFailureTheWholeTableIsMadeAnew() throws Exception {
        packets.replaceAll(List.of()).toCompletableFuture().join();
        refusal = "nft refused the rules";
        assertThatThrownBy(() -> publish("a", 8080)).hasMessageContaining("nft refused the rules");

        refusal = "";
        publish("b", 9090);

        assertThat(scripts.getLast()).contains("hook postrouting", "tcp . 8080 ", "tcp . 9090 ");
    }

    @Test
    void anOwnersSuccessorKeepsThePortWhenTheOldOneGoes() throws Exception {
        packets.replaceAll(List.of()).toCompletableFuture().join();
        publish("old", 8080);
        publish("new", 8080);
        packets.withdraw("old").toCompletableFuture().join();

        packets.replaceAll(List.of()).toCompletableFuture().join();

        assertThat(scripts.getLast())
                .isEqualTo("delete element ip troupe host_ports { tcp . 8080 : 10.244.1.7 . 80 }\n");
    }

    @Test
    void theWayFromTheLoopbackAddressIsOpenedOnceSomethingIsThere() throws Exception {
        packets.replaceAll(List.of()).toCompletableFuture().join();
        publishAt("192.0.2.1", 8080);
        assertThat(opened).hasValue(0);
        publishAt("127.0.0.1", 8080);
        publishAt("", 8081);
        assertThat(opened).hasValue(1);
    }

    /** A restart of the node must not interrupt Services. */
    @Test
    void theRulesOfAnEarlierRunStayUntilAllIsKnown() {
        packets.keepEarlierRules();
        assertThat(scripts).containsExactly(NftablesScript.probe(IpFamily.V4));
        packets.replaceAll(List.of()).toCompletableFuture().join();
        publishAt("127.0.0.1", 8080);
        assertThat(scripts).hasSize(1);

        packets.balance(Map.of()).toCompletableFuture().join();

        assertThat(scripts).hasSize(2);
        assertThat(scripts.getLast()).contains("hook postrouting", "tcp . 8080 ");
        assertThat(opened).hasValue(1);
    }

    @Test
    void rulesThatCannotBeReadMayExist() {
        refusal = "(killed, because it did not end within 60 s)";
        packets.keepEarlierRules();
        refusal = "";
        packets.replaceAll(List.of()).toCompletableFuture().join();
        assertThat(scripts).isEmpty();

        packets.balance(Map.of()).toCompletableFuture().join();

        assertThat(scripts).singleElement().asString().contains("hook postrouting");
    }

    @Test
    void withoutAnEarlierRunNothingWaits() {
        refusal = "Error: No such file or directory";
        packets.keepEarlierRules();
        refusal = "";
        packets.replaceAll(List.of()).toCompletableFuture().join();
        assertThat(scripts).singleElement().asString().contains("hook postrouting");
    }

    private void publishAt(String address, int port) {
        packets.publish(new Forwarding(address + port, "10.244.1.7", List.of(new HostPort("tcp", address, port, 80))))
                .toCompletableFuture()
                .join();
    }

    private void publish(String owner, int port) {
        packets.publish(new Forwarding(owner, "10.244.1.7", List.of(new HostPort("tcp", "", port, 80))))
                .toCompletableFuture()
                .join();
    }
}
