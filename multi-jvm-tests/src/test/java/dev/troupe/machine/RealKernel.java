package dev.troupe.machine;

import dev.troupe.consistencytests.machine.MachineSystem;
import dev.troupe.consistencytests.machine.Machines;
import dev.troupe.consistencytests.machine.TestMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the package in a virtual machine with Debian 13 as docs/start/install.md says, and checks what machines in containers cannot
 * show: AppArmor, cgroup v2, udev, systemd-resolved, ufw, Docker's rules, the kernel's WireGuard, an old processor and a disk that loses power.
 * The second node is a {@link TestMachine}. Not one of the usual tests: CONTRIBUTING.md says how to run it.
 */
@Timeout(value = 3, unit = TimeUnit.HOURS)
class RealKernel {
    private static final Path LOG = Path.of("target/real-kernel.log");

    @TempDir
    Path directory;

    @Test
    void thePackageRunsOrdinaryPods() throws Throwable {
        Guest.X86_64.makeSystem();
        Path files = filesToInstall();
        try (Machines machines = new Machines(MachineSystem.chosen(), 1);
                VirtualMachine vm = new VirtualMachine(Guest.X86_64, machines.lan(), directory, files)) {
            TestMachine peer = machines.machine(1);
            peer.addLoopDevices();
            for (String name : List.of("troupe.deb", "servers.tar")) {
                Files.copy(files.resolve(name), peer.file("/srv/" + name));
            }
            Process dns = VirtualMachine.startNameServer(machines.lan(), 53, "vm.example.test", VirtualMachine.ADDRESS);
            try {
                new KernelDrill(vm, peer, directory.resolve("kubeconfig")).run();
            } finally {
                dns.destroy();
                Files.writeString(LOG, vm.logs());
            }
        }
    }

    private Path filesToInstall() throws IOException {
        Path files = Files.createDirectory(directory.resolve("files"));
        String given = System.getProperty("troupe.package");
        Files.copy(
                given == null ? ITPackage.build(directory.resolve("dist")) : Path.of(given),
                files.resolve("troupe.deb"));
        Files.copy(Guest.X86_64.system.resolve("servers.tar"), files.resolve("servers.tar"));
        return files;
    }
}
