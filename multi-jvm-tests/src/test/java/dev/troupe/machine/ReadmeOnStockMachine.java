package dev.troupe.machine;

import static dev.troupe.machine.VirtualCluster.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consistencytests.machine.Machines;
import dev.troupe.node.adapter.HostPrograms;
import dev.troupe.node.image.ImageArchive;
import dev.troupe.node.image.SmallImages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The user of a {@link StockMachine} follows the README. Not one of the default tests: CONTRIBUTING.md says how to run it. */
@Timeout(value = 2, unit = TimeUnit.HOURS)
class ReadmeOnStockMachine {
    private static final String DOWN = "sudo ./troupe down --purge";

    private static final String AFTERWARDS = """
            ```console
            $ kubectl create service nodeport web --tcp=80 --node-port=30080
            service/web created
            $ kubectl get deployment web -o 'jsonpath={.status.readyReplicas}'
            3
            $ export NODE=$(kubectl get node node-1 -o 'jsonpath={.status.addresses[0].address}')
            $ curl -sS --max-time 20 $NODE:30080
            Welcome to nginx!
            $ kubectl exec deploy/web -- nslookup -type=a registry-1.docker.io
            …
            Address: 192.168.133.1
            …
            $ kubectl exec deploy/web -- cat /proc/self/attr/current
            …troupe-default…
            $ sudo bash -c 'root=$PWD; . packaging/checkout.sh; one_at_a_time touch cli/target/built-with-sudo'
            $ stat -c %U cli/target/built-with-sudo
            user
            ```
            """;

    private static final String NETWORK =
            "ip -br link; ip netns; iptables -S; nft list tables ip; pgrep -a java || true";

    @TempDir
    Path directory;

    @Test
    void endsWithAPodThatAnswers() throws Throwable {
        String readme = Files.readString(Machines.CHECKOUT.resolve("README.md"));
        assertThat(readme).contains('`' + DOWN + '`');
        try (StockMachine machine = new StockMachine(directory, Path.of("target/stock-machine.log"));
                MockDockerHub hub = new MockDockerHub(machine.lan(), nginx())) {
            step("boot", machine::start);
            hub.announceTo(machine.vm());
            String before = machine.vm().run(NETWORK);
            step("the README", () -> machine.follow(readme));
            step("a pod answers", () -> machine.follow(AFTERWARDS));
            step("down", () -> machine.follow("```console\n$ " + DOWN + "\n…\n```"));
            assertThat(machine.vm().run(NETWORK)).isEqualTo(before);
        }
    }

    private Path nginx() {
        Path file = directory.resolve("nginx.tar");
        ImageArchive archive = new ImageArchive();
        archive.add(SmallImages.webServer(HostPrograms.find("busybox"), "Welcome to nginx!\n"), List.of("nginx:1.28"));
        archive.write(file);
        return file;
    }
}
