package dev.troupe.service.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.service.bgp.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Addresses and heartbeats on a link with IPv6. Each node is a JVM: Java lists the IPv6 addresses of its process's
 * namespace, not those of its thread's.
 */
class ITIpv6Announcements {
    private static final String ADDRESS = "fd00::200";

    private final Site site = new Site();
    private final List<Process> jvms = new ArrayList<>();

    /** Carries out the commands on its input, and answers each with a line. */
    static final class Node {
        private Node() {}

        static void main(String[] arguments) throws IOException {
            String own = arguments[0];
            LabelledAddresses addresses = new LabelledAddresses(own);
            Set<String> heard = ConcurrentHashMap.newKeySet();
            try (MulticastHeartbeats beats = MulticastHeartbeats.open(own, 7117)) {
                beats.listen((address, _) -> heard.add(address), (_, _) -> {});
                for (String command = IO.readln(); command != null; command = IO.readln()) {
                    switch (command) {
                        case "take" -> addresses.keep(ADDRESS);
                        case "give" -> addresses.give(ADDRESS);
                        case "clear" -> LabelledAddresses.clear();
                        case "take API" -> new LinkAnnouncer(own).take("fd00::100");
                        case "give API" -> LinkAnnouncer.withdraw("fd00::100");
                        default -> beats.send(false);
                    }
                    IO.println("holds " + addresses.held() + ", hears " + heard);
                }
            }
        }
    }

    @AfterEach
    void end() {
        jvms.forEach(Process::destroyForcibly);
        site.close();
    }

    private Process start(int machine) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process jvm = new ProcessBuilder(
                        "ip",
                        "netns",
                        "exec",
                        site.namespace(machine),
                        java,
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Node.class.getName(),
                        "fd00::" + machine)
                .redirectErrorStream(true)
                .start();
        jvms.add(jvm);
        return jvm;
    }

    private static String ask(Process node, String command) throws IOException {
        node.outputWriter().write(command + "\n");
        node.outputWriter().flush();
        return node.inputReader().readLine();
    }

    @Test
    void neighboursFollowAnAddressThatMoves() throws IOException {
        Process first = start(1);
        Process second = start(2);
        assertThat(ask(first, "take API")).startsWith("holds []");
        assertThat(ask(first, "take")).startsWith("holds [fd00::200]");
        await().until(() -> ask(second, "beat") != null && ask(first, "beat").endsWith("hears [fd00::2]"));
        assertThat(site.run(1, "ip route get fd00::201")).contains("src fd00::1 ");
        assertThat(site.run(Site.ROUTER, "timeout 5 bash -c ': </dev/tcp/" + ADDRESS + "/1' 2>&1 || true"))
                .contains("refused");
        assertThat(site.run(Site.ROUTER, "ip neigh show " + ADDRESS)).contains("02:00:00:00:00:01");

        // The first machine still has it, as one whose JVM is paused.
        ask(second, "take");
        await().until(() -> site.run(Site.ROUTER, "ip neigh show " + ADDRESS).contains("02:00:00:00:00:02"));
        assertThat(site.run(2, "ip addr show to " + ADDRESS))
                .contains(ADDRESS)
                .doesNotContain("tentative", "dadfailed");

        assertThat(ask(first, "give")).startsWith("holds []");
        ask(first, "give API");
        ask(second, "clear");
        assertThat(site.run(1, "ip addr") + site.run(2, "ip addr")).doesNotContain(ADDRESS, "fd00::100");

        // An address that the machine has anyway does not become one of a load balancer.
        site.run(1, "ip addr add " + ADDRESS + "/128 dev lo");
        assertThat(ask(first, "take")).startsWith("holds []");
    }
}
