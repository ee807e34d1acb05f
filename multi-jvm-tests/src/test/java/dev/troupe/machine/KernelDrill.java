package dev.troupe.machine;

import static dev.troupe.machine.VirtualCluster.eventually;
import static dev.troupe.machine.VirtualCluster.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.consistencytests.machine.TestMachine;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The steps of {@link RealKernel}. Each continues from the state that the step before it has left. */
final class KernelDrill {
    private static final String VM = VirtualMachine.ADDRESS;
    private static final String MANIFESTS = "src/test/resources/kernel/";

    private final VirtualMachine vm;
    private final TestMachine peer;
    private final VirtualCluster cluster;
    private final Path kubeconfig;

    /** Both machines have the package and the image in {@code /srv}. The drill writes the kubeconfig. */
    KernelDrill(VirtualMachine vm, TestMachine peer, Path kubeconfig) throws IOException, InterruptedException {
        this.vm = vm;
        this.peer = peer;
        this.cluster = new VirtualCluster(vm, kubeconfig);
        this.kubeconfig = kubeconfig;
    }

    void run() throws Throwable {
        step("boot", vm::start);
        step("install and init", this::installs);
        step("restricted servers answer, reload and stop in order", this::runsServers);
        step("a volume grows in use", this::enlargesAVolume);
        step("a snapshot", this::takesSnapshots);
        step("the proxy's user and limits", this::confinesTheProxy);
        step("limits", this::obeysLimits);
        step("DNS behind systemd-resolved", this::resolvesAsOtherMachinesDo);
        step("ufw", this::opensOnlyWhatIsPublished);
        step("no Service takes SSH", this::keepsSsh);
        step("encryption", this::encrypts);
        step("a move", this::movesVolumes);
        Instant beforeReboot = Instant.now();
        step("reboot", this::survivesAReboot);
        step("power cut", this::survivesAPowerCut);
        step("kept usage", () -> keepsUsage(beforeReboot));
        step("systemd's cgroup driver", this::joinsWithTheMachinesContainerd);
        step("evictions", this::evicts);
    }

    private void installs() throws IOException {
        assertThat(vm.run("stat -fc %T /sys/fs/cgroup; aa-enabled; grep -c avx /proc/cpuinfo || true"))
                .isEqualTo("cgroup2fs\nYes\n0\n");
        // Hardened machines, and those of Red Hat, filter strictly on every new device.
        vm.run("echo 'net.ipv4.conf.*.rp_filter = 1' >/etc/sysctl.d/60-strict.conf");
        vm.run("ufw allow 22,80,6443/tcp; ufw allow from " + peer.address() + "; ufw --force enable");
        // The machine reaches no mirror, and already has what the package depends on.
        vm.run("apt-get install -y --no-install-recommends /srv/troupe.deb; troupe --version");
        vm.run(
                "troupe init --ignore-preflight-errors=NumCPU --set troupe.node.shutdown-grace-period=6m; systemctl enable --now troupe");
        Files.writeString(kubeconfig, vm.run("cat /etc/troupe/admin.conf"));
        cluster.awaitReady("node/vm");
        assertThat(vm.run("cat /proc/$(systemctl show -P MainPID troupe)/maps")).contains("/usr/lib/troupe/troupe.aot");
        vm.run("troupe image load /srv/servers.tar");
    }

    private void runsServers() {
        cluster.kubectl("apply", "-f", MANIFESTS + "servers.yaml");
        awaitServers("first");
        shop(
                "deploy/web",
                "echo 'return 200 second;' >/tmp/answer.conf; nginx -e stderr -c /conf/nginx.conf -s reload");
        awaitServers("second");
        sql("create table orders (id int); insert into orders values (1)");
        shop("db-0", "echo 'work_mem = 5MB' >>$PGDATA/postgresql.conf; pg_ctl reload");
        eventually(() -> assertThat(sql("show work_mem")).isEqualTo("5MB"));
        assertThat(shop("db-0", "cat /proc/self/attr/current /proc/interrupts"))
                .matches("\\S*troupe-default\\S* \\(\\w+\\)");

        // The finalizer keeps the pod, and so the exit code of its container.
        String web = cluster.kubectl("-n", "shop", "get", "pods", "-l", "app=web", "-o", "name");
        cluster.kubectl("-n", "shop", "patch", web, "-p", "{\"metadata\":{\"finalizers\":[\"example.com/test\"]}}");
        cluster.kubectl("-n", "shop", "delete", "--wait=false", web);
        eventually(
                () -> assertThat(cluster.field("shop", web, ".status.containerStatuses[0].state.terminated.exitCode"))
                        .isNotEmpty());
        assertThat(cluster.field("shop", web, ".status.containerStatuses[0].state.terminated.exitCode"))
                .isEqualTo("0");
        cluster.kubectl("-n", "shop", "patch", web, "-p", "{\"metadata\":{\"finalizers\":null}}");
        cluster.kubectl("-n", "shop", "delete", "pod/db-0");
        awaitServers("first");
        assertThat(databaseLog()).contains("database system was shut down at");
        assertThat(vm.run("journalctl -b --no-pager -o cat _TRANSPORT=audit + _TRANSPORT=kernel"))
                .doesNotContainPattern("DENIED.*troupe-default");
    }

    /** Only a node with the capability CAP_SYS_RESOURCE can do this. */
    private void enlargesAVolume() {
        cluster.kubectl(
                "-n",
                "shop",
                "patch",
                "pvc/data-db-0",
                "-p",
                "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"2Gi\"}}}}");
        eventually(() -> assertThat(cluster.field("shop", "pvc/data-db-0", ".status.capacity.storage"))
                .isEqualTo("2Gi"));
        assertThat(shop("db-0", "ls /data; df -h /data"))
                .startsWith("db\nFilesystem")
                .containsPattern(" (1\\.9|2\\.0)G ");
        assertThat(sql("select count(*) from orders")).isEqualTo("1");
    }

    private void takesSnapshots() {
        assertThat(vm.run("findmnt -rno TARGET -t btrfs")).contains("/var/lib/troupe/");
        cluster.kubectl("apply", "-f", MANIFESTS + "snapshot.yaml");
        awaitSnapshots("true");
        sql("update orders set id = 7");
        cluster.kubectl("apply", "-f", MANIFESTS + "copy.yaml");
        eventually(() -> assertThat(sqlOfCopy("select id from orders")).isEqualTo("1"));
        cluster.kubectl(
                "-n", "shop", "annotate", "pvc", "-l", "app=copy", "local.troupe.dev/snapshots=every=1h,keep=1");
        awaitSnapshots("true true true true");
        sqlOfCopy("update orders set id = 2");
        assertThat(sql("select id from orders")).isEqualTo("7");
    }

    private void awaitSnapshots(String readiness) {
        eventually(() -> assertThat(cluster.field("shop", "volumesnapshots", "..status.readyToUse"))
                .isEqualTo(readiness));
    }

    private void confinesTheProxy() {
        String proxy = vm.run("pgrep -u troupe-proxy").strip();
        // systemd must neither end the proxy with the service, nor take the controllers from its group.
        vm.run("systemctl daemon-reload; systemctl restart troupe");
        assertThat(cluster.page(VM)).isEqualTo("first");
        awaitServers("first");
        assertThat(vm.run("pgrep -u troupe-proxy").strip()).isEqualTo(proxy);
        assertThat(vm.run("cd /proc/" + proxy + "; test ! -e root/etc/troupe/admin.conf; cat status"))
                .contains("NoNewPrivs:\t1", "CapBnd:\t0000000000000400");
        assertThat(vm.run("cd /sys/fs/cgroup$(cut -d: -f3 /proc/" + proxy + "/cgroup); cat memory.max cpu.weight"))
                .isEqualTo("536870912\n200\n");
    }

    private void movesVolumes() {
        for (String node : List.of("m1", "vm")) {
            sqlOfCopy("insert into orders values (3)");
            String rows = sqlOfCopy("select id from orders");
            administer("troupe volume move -n shop pvc/data-copy-0 --to " + node);
            eventually(() -> assertThat(sqlOfCopy("select id from orders")).isEqualTo(rows));
            assertThat(cluster.field("shop", "pod/copy-0", ".spec.nodeName")).isEqualTo(node);
        }
        cluster.kubectl("-n", "shop", "delete", "statefulset/copy");
    }

    private void keepsUsage(Instant until) {
        String past = "/troupe/usage?namespace=shop&since=3h&until=" + until.truncatedTo(ChronoUnit.SECONDS);
        for (String series : List.of(
                "pod/db-0&metrics=cpu",
                "pod/db-0&metrics=memory",
                "pvc/data-db-0&metrics=volume",
                "ingress/web&metrics=requests")) {
            eventually(() -> assertThat(Json.read(cluster.kubectl("get", "--raw", past + "&object=" + series))
                            .at("/series/0/points"))
                    .as(series)
                    .anyMatch(point -> point.path(1).asDouble() > 0));
        }
        eventually(() -> assertThat(cluster.kubectl("get", "--raw", "/api/v1/nodes/vm/proxy/metrics/cadvisor"))
                .containsPattern("container_fs_writes_bytes_total.*pod=\"db-0\".*} [1-9]"));
    }

    private void obeysLimits() {
        enforcesLimits();
        eventually(
                () -> assertThat(cluster.field("default", "pod/greedy", ".status.containerStatuses[0].state.*.reason"))
                        .isEqualTo("OOMKilled"));
    }

    private void enforcesLimits() {
        cluster.kubectl("apply", "-f", MANIFESTS + "limits.yaml");
        cluster.awaitReady("pod/limited");
        assertThat(cluster.exec("limited", "cd /sys/fs/cgroup; cat cpu.max memory.max; sleep 99 & kill $!"))
                .isEqualTo("50000 100000\n67108864");
        eventually(() -> assertThat(
                        cluster.field("default", "pod/greedy", ".status.containerStatuses[0].state.*.exitCode"))
                .isEqualTo("137"));
        eventually(
                () -> assertThat(cluster.kubectl("top", "pod", "limited")).containsPattern("limited +\\d+m +\\d+Mi"));
    }

    private void resolvesAsOtherMachinesDo() {
        assertThat(vm.run("getent hosts vm.example.test; cat /etc/resolv.conf")).contains("127.0.1.1", "127.0.0.53");
        eventually(() -> assertThat(cluster.exec("limited", "nslookup -type=a vm.example.test."))
                .contains("Address: " + VM)
                .doesNotContain("127.0.1.1"));
        assertThat(cluster.exec("limited", "nslookup -type=a absent. || true")).contains("NXDOMAIN");
    }

    private void opensOnlyWhatIsPublished() {
        String pod = cluster.kubectl("-n", "shop", "get", "pods", "-l", "app=web", "-o", "jsonpath={..status.podIP}");
        for (String address : List.of(pod, cluster.field("shop", "service/web", ".spec.clusterIP"))) {
            vm.fromOutside("", List.of("ip", "route", "replace", address, "via", VM));
            assertThat(cluster.page(address + ":8080"))
                    .as("a neighbour that routes %s to the node", address)
                    .isEmpty();
        }
        assertThat(cluster.page(VM + ":30080")).as("a node port is open").isEqualTo("first");
        vm.run("ufw route deny from 192.168.133.1");
        assertThat(cluster.page(VM + ":30080")).as("unless a rule closes it").isEmpty();
        vm.run("ufw route delete deny from 192.168.133.1");
    }

    private void keepsSsh() {
        cluster.kubectl(
                "-n",
                "shop",
                "expose",
                "deploy/web",
                "--name=ssh",
                "--port=22",
                "--target-port=8080",
                "--external-ip=" + VM);
        eventually(() -> assertThat(cluster.kubectl("get", "events", "--field-selector=reason=LeftOutOfRules"))
                .contains("port 22/tcp"));
        assertThat(vm.run("hostname")).isEqualTo("vm\n");
    }

    private void encrypts() throws IOException {
        peer.run("dpkg", "--install", "--force-depends", "/srv/troupe.deb");
        String join = vm.run("troupe token create --print-join-command").strip();
        peer.run("sh", "-ec", join + "; systemctl enable --now troupe");
        cluster.awaitReady("node/m1");
        Files.copy(kubeconfig, peer.file("/srv/kubeconfig"));
        peer.run("troupe", "image", "load", "/srv/servers.tar");
        cluster.kubectl(
                "run", "far", "--image=servers:1", "--overrides={\"spec\":{\"nodeName\":\"m1\"}}", "sleep", "86400");
        cluster.awaitReady("pod/far");
        awaitAnswerAcrossNodes();
        administer("troupe network encrypt on");
        awaitEncryptedAnswer();
        vm.run("systemctl restart systemd-sysctl; sysctl -w net/ipv4/conf/troupe.wg/rp_filter=1");
        awaitEncryptedAnswer();
    }

    private void survivesAReboot() {
        vm.reboot();
        assertThat(vm.run("journalctl -b -1 -u troupe --no-pager -o cat"))
                .contains("the machine shuts down")
                .doesNotContain("timed out. ");
        awaitServers("first");
        assertThat(databaseLog()).contains("database system was shut down at");
        assertThat(sql("select count(*) from orders")).isEqualTo("1");
        awaitEncryptedAnswer();
    }

    private void survivesAPowerCut() throws IOException {
        sql("insert into orders values (2)");
        cluster.kubectl("create", "configmap", "last-write");
        vm.cutPower();
        vm.start();
        awaitServers("first");
        assertThat(databaseLog()).contains("automatic recovery in progress");
        assertThat(sql("select count(*) from orders")).isEqualTo("2");
        cluster.kubectl("get", "configmap", "last-write");
        awaitEncryptedAnswer();
    }

    /** The machines change their roles, because a worker starts sooner. */
    private void joinsWithTheMachinesContainerd() throws IOException {
        String reset = "systemctl disable --now troupe; troupe reset --force --delete-data";
        peer.run("sh", "-ec", reset + "; troupe init; systemctl enable --now troupe");
        Files.writeString(kubeconfig, peer.run("cat", "/etc/troupe/admin.conf"));
        // Docker uses the same containerd, and its memory would bring the evictions nearer.
        vm.run("systemctl disable --now docker.socket docker");
        vm.run(reset + """
                ; containerd config default | sed -e 's/SystemdCgroup = false/SystemdCgroup = true/; s|/opt/cni/bin|/usr/lib/cni|' \\
                  -e 's|sandbox_image = .*|sandbox_image = "docker.io/library/servers:1"|' >/etc/containerd/config.toml
                systemctl restart containerd""");
        cluster.awaitReady("node/m1");
        cluster.kubectl("cordon", "m1");
        String join =
                peer.run("troupe", "token", "create", "--print-join-command").strip();
        vm.run(
                join + " --cri-socket=unix:///run/containerd/containerd.sock --set troupe.cri.cgroup-driver=systemd"
                        + " --set troupe.node.eviction-hard.memory.available=1700Mi; sysctl vm.drop_caches=3; systemctl enable --now troupe");
        cluster.awaitReady("node/vm");
        vm.run("troupe image load /srv/servers.tar");
        enforcesLimits();
        // containerd may miss this, because systemd removes the container's group at once.
        assertThat(vm.run("journalctl -b -k --no-pager -o cat")).containsPattern("Tasks in /troupe\\.slice/.* killed");
        assertThat(vm.run("cat /proc/$(pgrep -x sleep | tail -n 1)/cgroup"))
                .matches("0::/troupe\\.slice/.*pod.*\\.slice/cri-containerd-\\w+\\.scope.*\n");
    }

    private void evicts() {
        cluster.kubectl("apply", "-f", MANIFESTS + "writer.yaml");
        eventually(() -> assertThat(cluster.field("default", "pod/writer", ".status['reason','message']"))
                .contains("Evicted", "ephemeral"));
        cluster.kubectl("apply", "-f", MANIFESTS + "hog.yaml");
        eventually(() -> assertThat(cluster.field("default", "pod/hog", ".status['reason','message']"))
                .contains("Evicted", "memory"));
        assertThat(cluster.field("default", "pod/limited", ".status.phase")).isEqualTo("Running");
    }

    /** Runs a client of the API on the peer, because a JVM on the busy emulated processor misses the server's time limits. */
    private void administer(String command) {
        Subprocess.Result result =
                peer.attempt(VirtualMachine.TIMEOUT, "sh", "-c", "KUBECONFIG=/srv/kubeconfig " + command);
        assertThat(result.ok()).as("%s: %s", command, result.said()).isTrue();
    }

    private void awaitServers(String text) {
        eventually(() -> assertThat(cluster.page(VM)).isEqualTo(text));
        eventually(() -> assertThat(sql("select 1")).isEqualTo("1"));
    }

    private void awaitAnswerAcrossNodes() {
        eventually(() -> assertThat(cluster.exec("far", "timeout 20 wget -qO- web.shop:8080"))
                .isEqualTo("first"));
    }

    private void awaitEncryptedAnswer() {
        eventually(() -> assertThat(cluster.kubectl(
                        "get", "nodes", "-o", "jsonpath={..conditions[?(@.type==\"NetworkEncrypted\")].reason}"))
                .isEqualTo("Encrypted Encrypted"));
        awaitAnswerAcrossNodes();
        assertThat(vm.run("ip -d link show troupe.wg; wg show troupe.wg"))
                .contains(" wireguard ", "latest handshake", "received");
    }

    /** Asks the database from nginx's pod, by the name of its Service. */
    private String sql(String statement) {
        return shop("deploy/web", "psql -h db -Atc '" + statement + "' postgres");
    }

    private String sqlOfCopy(String statement) {
        return shop("copy-0", "psql -h /tmp -Atc '" + statement + "' postgres");
    }

    private String databaseLog() {
        return cluster.kubectl("-n", "shop", "logs", "db-0");
    }

    private String shop(String pod, String script) {
        return cluster.kubectl("-n", "shop", "exec", pod, "--", "sh", "-ec", script);
    }
}
