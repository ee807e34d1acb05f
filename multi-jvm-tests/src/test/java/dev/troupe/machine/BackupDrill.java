package dev.troupe.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.consistencytests.machine.Machines;
import dev.troupe.consistencytests.machine.TestMachine;
import dev.troupe.multijvm.Runbook;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Runs the commands of docs/operations/backups.md and recovery.md with one control node and one worker. */
final class BackupDrill {
    private static final String ADMIN = "/etc/troupe/admin.conf";
    private static final String OLD_ADMIN = "/srv/old-admin.conf";
    private static final String POD = "on-m2";
    private static final Duration SOON = Duration.ofMinutes(3);

    private final TestMachine control;
    private final Runbook.Shell shell;

    BackupDrill(TestMachine control) {
        this.control = control;
        this.shell = control::shellWithCheckout;
    }

    private static Runbook runbook(String heading) {
        return Runbook.of("operations/backups.md", heading);
    }

    private static Runbook recovery(String heading) {
        return Runbook.of("operations/recovery.md", heading);
    }

    private String run(String commands) {
        return new Runbook(commands).follow(shell);
    }

    private String kubectl(String... arguments) {
        return ITMachines.awaitOk(control, OLD_ADMIN, arguments);
    }

    void setUp() throws IOException {
        Files.copy(control.file(ADMIN), control.file(OLD_ADMIN));
        Files.createFile(control.file("/srv/empty.conf"));
        Files.createDirectories(control.file("/mnt/backups"));
        runbook("Set it up").follow(shell);
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(
                                control.attempt(TestMachine.TROUPE, "status").output())
                        .contains("m1 ships all changes to /mnt/backups", "there     last full backup"));
        String alerts = Files.readString(Machines.CHECKOUT.resolve("packaging/monitoring/alerts.yml"));
        assertThat(kubectl("get", "--raw", "/metrics"))
                .contains(Pattern.compile("troupe_backup_\\w+")
                        .matcher(alerts)
                        .results()
                        .map(name -> name.group() + "{kind=\"changes\"}")
                        .toList());
    }

    /** The machine comes back empty and under another name; only the share and the key are left. */
    void losesTheControlNode() throws IOException {
        String token = kubectl("create", "token", "default").strip();
        String revision = kubectl(
                "create",
                "secret",
                "generic",
                "late",
                "--from-literal=k=v",
                "-o",
                "jsonpath={.metadata.resourceVersion}");
        String pod = podState();
        awaitShipped(Long.parseLong(revision));
        assertThat(runbook("Check them").follow(shell)).contains("the backup restores ");

        control.run("systemctl", "disable", "troupe");
        control.cutPower();
        control.start();
        run("troupe reset --force --delete-data");
        assertThat(control.file("/etc/troupe/pki")).doesNotExist();
        String options = "init --node-name=new --apiserver-advertise-address=" + control.address();
        assertThat(recovery("All control nodes are lost").with("init", options).follow(shell))
                .contains("Workers connect again by themselves.");

        ITMachines.awaitNodes(control, OLD_ADMIN, "new", "m2");
        assertThat(kubectl("exec", POD, "--", "hostname")).isEqualTo(POD + '\n');
        assertThat(podState()).isEqualTo(pod);
        assertThat(kubectl("get", "secret", "late", "-o", "jsonpath={.data.k}")).isEqualTo("dg==");
        assertThat(kubectl("get", "nodes", "-o", "jsonpath={.items[*].spec.podCIDR}")
                        .split(" "))
                .hasSize(3)
                .doesNotHaveDuplicates();
        assertThat(kubectl("get", "--raw", "/api/v1/secrets?watch=1&timeoutSeconds=5&resourceVersion=" + revision))
                .contains("\"code\":410");
        assertThat(control.kubectl(
                                "/srv/empty.conf",
                                "--server=https://" + control.address() + ":6443",
                                "--certificate-authority=" + control.file("/etc/troupe/pki/ca.crt"),
                                "--token=" + token,
                                "auth",
                                "whoami")
                        .output())
                .contains("system:serviceaccount:default:default");
        kubectl("delete", "node", "m1");
    }

    void collectsASupportBundle() throws IOException {
        assertThat(run("troupe support-bundle 2>&1")).doesNotContain("missing");
        Map<String, String> files = new HashMap<>();
        try (ZipFile zip = new ZipFile(control.file("/srv/troupe-support.zip").toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                files.put(
                        entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        assertThat(files.get("node/node.log")).contains("new serves after");
        assertThat(files.get("objects/pods.jsonl")).contains(POD);
        assertThat(files.get("cluster/history.jsonl")).contains("\"name\":\"late\"");
        assertThat(files.values()).noneMatch(text -> text.contains("\"dg==") || text.contains("hello from"));
    }

    void goesBackInTime() {
        String revision = kubectl("create", "configmap", "kept", "-o", "jsonpath={.metadata.resourceVersion}");
        kubectl("delete", "configmap", "kept");
        String pod = podState();

        recovery("Go back in time").with("10m", revision).follow(shell);

        kubectl("get", "configmap", "kept");
        ITMachines.awaitNodes(control, OLD_ADMIN, "new", "m2");
        assertThat(kubectl("exec", POD, "--", "hostname")).isEqualTo(POD + '\n');
        assertThat(podState()).isEqualTo(pod);
    }

    private String podState() {
        return kubectl("get", "pod", POD, "-o", "jsonpath={.metadata.uid} {.status.containerStatuses[0].containerID}");
    }

    private void awaitShipped(long revision) {
        await().atMost(SOON).untilAsserted(() -> {
            String list = run("troupe backup list").strip();
            assertThat(Long.parseLong(list.substring(list.lastIndexOf(' ') + 1)))
                    .isGreaterThanOrEqualTo(revision);
        });
    }
}
