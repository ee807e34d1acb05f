package dev.troupe.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consistencytests.machine.TestMachine;
import dev.troupe.host.process.Subprocess;
import dev.troupe.multijvm.Runbook;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Runs the commands of docs/operations/upgrades.md on machines with the Debian package. */
final class UpgradeDrill {
    private static final String LICENSE = "/usr/lib/troupe/LICENSE";
    private static final String EXAMPLE = "troupe_NEW_amd64.deb";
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

    private final List<TestMachine> all;
    private final TestMachine first;
    private final String kubeconfig;

    /** @param all the first runs the pod {@code on-m1}, and has its package in {@code /srv/troupe.deb} */
    UpgradeDrill(List<TestMachine> all, String kubeconfig) {
        this.all = all;
        this.first = all.getFirst();
        this.kubeconfig = kubeconfig;
    }

    void upgradesSurvivesABrokenPackageAndGoesBack() throws IOException {
        String pod = podState();
        for (TestMachine machine : all) {
            Files.writeString(machine.file(LICENSE), OLD);
        }

        Runbook upgrade = runbook("Upgrade all nodes").with(EXAMPLE, "troupe.deb");
        assertThat(upgrade.follow(first::shell)).contains("installing and restarting", "): ready");
        assertThat(all).allSatisfy(each -> assertThat(each.run("cat", LICENSE)).contains("Apache"));
        assertThat(upgrade.follow(first::shell))
                .contains("has this package already")
                .doesNotContain("restarting");

        first.run("sh", "-ec", MAKE_BROKEN);
        Subprocess.Result failed = upgrade.with("troupe.deb", "broken.deb").attempt(first::shell);
        assertThat(failed.exitCode()).as(failed.said()).isOne();
        assertThat(failed.said()).contains("a part is missing", "has gone back to its program before");
        assertThat(runbook("A package does not start").attempt(first::shell).said())
                .contains("m1        ready");

        assertThat(runbook("Go back").with(EXAMPLE, "troupe.deb").follow(first::shell))
                .contains("none of these nodes has the package any more");
        assertThat(all).allSatisfy(each -> assertThat(each.run("cat", LICENSE)).isEqualTo(OLD));
        assertThat(ITMachines.awaitOk(first, kubeconfig, "exec", "on-m1", "--", "hostname"))
                .isEqualTo("on-m1\n");
        assertThat(podState()).isEqualTo(pod);
    }

    private static Runbook runbook(String heading) {
        return Runbook.of("operations/upgrades.md", heading);
    }

    private String podState() {
        String state = "jsonpath={.metadata.uid} {.status.containerStatuses[0].containerID}";
        return ITMachines.awaitOk(first, kubeconfig, "get", "pod", "on-m1", "-o", state);
    }
}
