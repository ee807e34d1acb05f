package dev.troupe.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Runs the commands of docs/upgrades.md on machines with the Debian package. */
final class UpgradeRunbook {
    private static final String LICENSE = "/usr/lib/troupe/LICENSE";
    private static final String OLD = "the old version\n";

    /** Its program tells its version, but cannot run a node. */
    private static final String MAKE_BROKEN = """
            cd /srv; mkdir -p broken/DEBIAN broken/usr/bin broken/usr/lib/troupe broken/usr/lib/systemd/system
            dpkg-deb --field troupe.deb >broken/DEBIAN/control
            cp -P /usr/bin/troupe broken/usr/bin
            cp /usr/lib/systemd/system/troupe.service broken/usr/lib/systemd/system
            printf '#!/bin/sh\\n[ "$1" != node-run ] || { echo a part is missing; sleep 1; exit 1; }\\n' >broken/usr/lib/troupe/troupe
            chmod 755 broken/usr/lib/troupe/troupe
            dpkg-deb --build broken broken.deb
            """;

    private final List<Machine> all;
    private final Machine first;
    private final String kubeconfig;
    private final String page = Files.readString(Machines.CHECKOUT.resolve("docs/upgrades.md"));

    /** @param all the first runs the pod {@code on-m1}, and has its package in {@code /srv/troupe.deb} */
    UpgradeRunbook(List<Machine> all, String kubeconfig) throws IOException {
        this.all = all;
        this.first = all.getFirst();
        this.kubeconfig = kubeconfig;
    }

    void upgradesSurvivesABrokenPackageAndGoesBack() throws IOException {
        String pod = podState();
        for (Machine machine : all) {
            Files.writeString(machine.file(LICENSE), OLD);
        }

        assertThat(succeed("Upgrade all nodes")).contains("installing and restarting", "): ready");
        assertThat(all).allSatisfy(each -> assertThat(each.run("cat", LICENSE)).contains("Apache"));
        assertThat(succeed("Upgrade all nodes"))
                .contains("has this package already")
                .doesNotContain("restarting");

        first.run("sh", "-ec", MAKE_BROKEN);
        Subprocess.Result failed = run("Upgrade all nodes", "broken.deb");
        assertThat(failed.exitCode()).as(failed.said()).isOne();
        assertThat(failed.said()).contains("a part is missing", "has gone back to its program before");
        assertThat(run("A package does not start", "").said()).contains("m1        ready");

        assertThat(succeed("Go back")).contains("none of these nodes has the package any more");
        assertThat(all).allSatisfy(each -> assertThat(each.run("cat", LICENSE)).isEqualTo(OLD));
        assertThat(ITMachines.awaitOk(first, kubeconfig, "exec", "on-m1", "--", "hostname"))
                .isEqualTo("on-m1\n");
        assertThat(podState()).isEqualTo(pod);
    }

    private String succeed(String heading) {
        Subprocess.Result result = run(heading, "troupe.deb");
        assertThat(result.exitCode()).as(result.said()).isZero();
        return result.output();
    }

    /** Runs the first block of commands below a heading. */
    private Subprocess.Result run(String heading, String file) {
        int begin = page.indexOf("```sh\n", page.indexOf("\n## " + heading + '\n')) + "```sh\n".length();
        String commands = page.substring(begin, page.indexOf("```", begin)).replace("troupe_NEW_amd64.deb", file);
        Subprocess.Result result = first.attempt("sh", "-ec", "cd /srv\n" + commands);
        System.out.println(result.said());
        return result;
    }

    private String podState() {
        String state = "jsonpath={.metadata.uid} {.status.containerStatuses[0].containerID}";
        return ITMachines.awaitOk(first, kubeconfig, "get", "pod", "on-m1", "-o", state);
    }
}
