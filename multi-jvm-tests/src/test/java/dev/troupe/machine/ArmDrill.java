package dev.troupe.machine;

import static dev.troupe.machine.VirtualCluster.eventually;
import static dev.troupe.machine.VirtualCluster.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.consistencytests.machine.TestMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The steps of {@link ArmMachine}. Each continues from the state that the step before it has left. */
final class ArmDrill {
    private final VirtualMachine vm;
    private final TestMachine peer;
    private final Path kubeconfig;
    private final VirtualCluster cluster;

    /** The virtual machine has the package in {@code /srv}. The drill writes the kubeconfig. */
    ArmDrill(VirtualMachine vm, TestMachine peer, Path kubeconfig) throws IOException, InterruptedException {
        this.vm = vm;
        this.peer = peer;
        this.kubeconfig = kubeconfig;
        this.cluster = new VirtualCluster(vm, kubeconfig);
    }

    void run() throws Throwable {
        step("boot", vm::start);
        step("install and init", this::installs);
        step("a pod with a volume answers through an Ingress", this::servesFromAVolume);
        step("a worker with x86-64 joins", this::joins);
        step("the volume moves there", this::movesTheVolume);
    }

    private void installs() throws IOException {
        assertThat(vm.run("uname -m; getconf PAGESIZE; ! command -v java")).isEqualTo("aarch64\n16384\n");
        vm.run("apt-get install -y --no-install-recommends /srv/troupe.deb");
        vm.run("troupe init --ignore-preflight-errors=NumCPU; systemctl enable --now troupe");
        Files.writeString(kubeconfig, vm.run("cat /etc/troupe/admin.conf"));
        cluster.awaitReady("node/vm");
        assertThat(vm.run("cat /proc/$(systemctl show -P MainPID troupe)/maps"))
                .as("the native libraries of TLS are loaded")
                .contains("libnetty_tcnative_linux_aarch_64");
        vm.run("troupe image make /srv/images.tar busybox:1.37; troupe image load /srv/images.tar");
    }

    private void servesFromAVolume() {
        cluster.kubectl("apply", "-f", Guest.ARM64.resource("site.yaml"));
        awaitPage("aarch64\n");
        assertThat(cluster.exec("site-0", "df /data")).contains("/dev/loop");
    }

    private void joins() throws IOException {
        peer.addLoopDevices();
        ITMachines.installService(peer);
        Files.copy(kubeconfig, peer.file("/srv/kubeconfig"));
        onPeer(vm.run("troupe token create --print-join-command").strip());
        onPeer("systemctl enable --now troupe");
        cluster.awaitReady("node/m1");
        onPeer("troupe image make images.tar busybox:1.37; troupe image load images.tar");
        assertThat(cluster.field("default", "nodes", "..labels.kubernetes\\.io/arch"))
                .isEqualTo("amd64 arm64");
    }

    /** The virtual machine's proxy then reaches the pod through VXLAN. */
    private void movesTheVolume() {
        onPeer("KUBECONFIG=kubeconfig troupe volume move pvc/data-site-0 --to m1");
        awaitPage("aarch64\nx86_64\n");
    }

    /** The page lists the processors on which the volume has been. */
    private void awaitPage(String text) {
        eventually(() -> assertThat(cluster.page(VirtualMachine.ADDRESS)).isEqualTo(text));
    }

    private void onPeer(String script) {
        String withCheckout = "cd /srv; troupe() { " + TestMachine.TROUPE + " \"$@\"; }; " + script;
        var result = peer.attempt(VirtualMachine.TIMEOUT, "bash", "-ec", withCheckout);
        assertThat(result.ok()).as("%s: %s", script, result.said()).isTrue();
    }
}
