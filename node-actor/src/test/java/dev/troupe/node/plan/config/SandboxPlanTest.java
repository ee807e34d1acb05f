package dev.troupe.node.plan.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.host.network.ResolvConf;
import dev.troupe.node.plan.NodeContext;
import dev.troupe.node.plan.Scene;
import dev.troupe.node.plan.eviction.OomVictims;
import dev.troupe.node.port.DnsConfig;
import dev.troupe.node.port.PortMapping;
import dev.troupe.node.port.SandboxConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names, DNS, /etc/hosts, ports and control group of a pod. */
class SandboxPlanTest {
    private static final NodeContext NODE = ContainerPlanTest.NODE;

    private static SandboxConfig config(String spec) {
        return SandboxPlan.config(new Scene(spec).typed(), 1, NODE);
    }

    @Test
    void namesThePod() {
        SandboxConfig config = config("");
        assertThat(config.identity().attempt()).isEqualTo(1);
        assertThat(config.hostname()).isEqualTo("web");
        assertThat(config.logDirectory()).isEqualTo(Path.of("/logs/default_web_uid-1"));
        assertThat(config.labels()).containsEntry(Labels.POD_UID, "uid-1").containsEntry(Labels.NODE, "node-1");
        assertThat(config.cgroupParent()).isEqualTo("/troupe/node-1/besteffort/poduid-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        containers     | {}                                         | true
        containers     | {"capabilities":{"add":["NET_RAW"]}}       | true
        containers     | {"capabilities":{"drop":["ALL"]}}          | true
        containers     | {"capabilities":{"add":["NET_ADMIN"]}}     | false
        containers     | {"capabilities":{"add":["cap_net_admin"]}} | false
        containers     | {"capabilities":{"add":["ALL"]}}           | false
        containers     | {"privileged":true}                        | false
        initContainers | {"capabilities":{"add":["NET_ADMIN"]}}     | false
        """)
    void bindsAPodToItsAddressesUnlessItAdministersItsNetwork(String list, String context, boolean bound) {
        SandboxConfig config =
                config("\"%s\":[{\"name\":\"a\",\"image\":\"a\",\"securityContext\":%s}]".formatted(list, context));
        assertThat(config.annotations().containsKey(Labels.BOUND_ADDRESSES)).isEqualTo(bound);
    }

    @Test
    void doesNotBindAPodInTheNodesNetwork() {
        assertThat(config("\"hostNetwork\":true").annotations()).doesNotContainKey(Labels.BOUND_ADDRESSES);
    }

    @Test
    void guaranteedPodsLieAtTheTop() {
        assertThat(config("\"containers\":[{\"name\":\"a\",\"image\":\"a\",\"resources\":"
                                + "{\"limits\":{\"cpu\":\"1\",\"memory\":\"1Gi\"}}}]")
                        .cgroupParent())
                .isEqualTo("/troupe/node-1/poduid-1");
    }

    @Test
    void clusterFirstAsksTheCluster() {
        assertThat(config("").dns())
                .isEqualTo(new DnsConfig(
                        List.of("10.96.0.10"),
                        List.of("default.svc.cluster.local", "svc.cluster.local", "cluster.local", "example.org"),
                        List.of("ndots:5")));
    }

    @Test
    void defaultAndHostNetworkAskTheNode() {
        assertThat(config("\"dnsPolicy\":\"Default\"").dns()).isEqualTo(NODE.hostDns());
        assertThat(config("\"hostNetwork\":true").dns()).isEqualTo(NODE.hostDns());
        assertThat(config("\"hostNetwork\":true,\"dnsPolicy\":\"ClusterFirstWithHostNet\"")
                        .dns()
                        .servers())
                .containsExactly("10.96.0.10");
    }

    @Test
    void ownDnsConfigIsAdded() {
        DnsConfig dns = config(
                        "\"dnsPolicy\":\"None\",\"dnsConfig\":{\"nameservers\":[\"192.0.2.9\"],"
                                + "\"searches\":[\"my.org\"],\"options\":[{\"name\":\"ndots\",\"value\":\"2\"},{\"name\":\"edns0\"}]}")
                .dns();
        assertThat(dns).isEqualTo(new DnsConfig(List.of("192.0.2.9"), List.of("my.org"), List.of("ndots:2", "edns0")));
        DnsConfig lines = config("\"dnsConfig\":{\"options\":[{\"name\":\"edns0\\nnameserver 192.0.2.66\"}]}")
                .dns();
        assertThat(lines.options()).contains("edns0 nameserver 192.0.2.66");
    }

    @Test
    void whereNobodyElseCanBeAskedTheClustersDnsIs() {
        ResolvConf none = new ResolvConf(List.of(), List.of("example.org"), List.of("edns0"));
        assertThat(DnsPlan.ofNode(none, List.of(), List.of("10.96.0.10")))
                .isEqualTo(new DnsConfig(List.of("10.96.0.10"), List.of("example.org"), List.of("edns0")));
        ResolvConf one = new ResolvConf(List.of("192.0.2.53"), List.of(), List.of());
        assertThat(DnsPlan.ofNode(one, List.of(), List.of("10.96.0.10")).servers())
                .containsExactly("192.0.2.53");
        assertThat(DnsPlan.ofNode(one, List.of("192.0.2.7"), List.of("10.96.0.10"))
                        .servers())
                .containsExactly("192.0.2.7");
    }

    @Test
    void mapsHostPorts() {
        assertThat(config("\"containers\":[{\"name\":\"a\",\"image\":\"a\",\"ports\":[{\"containerPort\":80,"
                                + "\"hostPort\":8080},{\"containerPort\":81}]}]")
                        .portMappings())
                .containsExactly(new PortMapping(PortMapping.Protocol.TCP, 80, 8080, ""));
    }

    @Test
    void hostNetworkHasNoNameAndNoPortsOfItsOwn() {
        SandboxConfig config = config("\"hostNetwork\":true,\"containers\":[{\"name\":\"a\",\"image\":\"a\","
                + "\"ports\":[{\"containerPort\":80,\"hostPort\":80}]}]");
        assertThat(config.hostname()).isEmpty();
        assertThat(config.portMappings()).isEmpty();
    }

    @Test
    void hostsFileNamesThePodAndItsAliases() {
        String hosts = HostsFile.content(
                new Scene("\"hostname\":\"h\",\"subdomain\":\"sub\",\"hostAliases\":[{\"ip\":\"192.0.2.7\","
                                + "\"hostnames\":[\"one\",\"two\"]}]")
                        .typed(),
                List.of("10.0.0.5"),
                NODE);
        assertThat(hosts)
                .startsWith("# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n")
                .endsWith("10.0.0.5\th.sub.default.svc.cluster.local\th\n\n# Entries added by HostAliases.\n"
                        + "192.0.2.7\tone\ttwo\n");
    }

    @Test
    void fullyQualifiedHostnameOnDemand() {
        assertThat(config("\"subdomain\":\"sub\",\"setHostnameAsFQDN\":true").hostname())
                .isEqualTo("web.sub.default.svc.cluster.local");
    }

    @Test
    void fullNameThatTheKernelCannotKeepIsRefused() {
        String spec = "\"hostname\":\"a-rather-long-name-of-a-host\",\"subdomain\":\"sub\",\"setHostnameAsFQDN\":true";
        assertThat(config(spec).hostname()).hasSize(58);
        assertThatThrownBy(() -> config(spec.replace("sub\"", "subdomain-x\"")))
                .hasMessage("failed to construct FQDN from pod hostname and cluster domain, FQDN"
                        + " a-rather-long-name-of-a-host.subdomain-x.default.svc.cluster.local is too long"
                        + " (64 characters is the max, 66 characters requested)");
    }

    @Test
    void overriddenHostnameHasNoDomain() {
        assertThat(config("\"hostnameOverride\":\"db.example.org\",\"subdomain\":\"sub\",\"setHostnameAsFQDN\":true")
                        .hostname())
                .isEqualTo("db.example.org");
        assertThat(config("\"hostnameOverride\":\"" + "a".repeat(62) + ".example.org\"")
                        .hostname())
                .as("cut, and not after a dot")
                .isEqualTo("a".repeat(62));
    }

    @Test
    void podAsAWholeHasItsOwnLimits() {
        String whole = "\"resources\":{\"limits\":{\"cpu\":\"500m\",\"memory\":\"64Mi\"}"
                + ",\"requests\":{\"cpu\":\"500m\",\"memory\":\"64Mi\"}}";
        SandboxConfig config = config(whole);
        assertThat(config.resources().memoryLimitBytes()).isEqualTo(64 << 20);
        assertThat(config.resources().cpuQuotaMicros()).isEqualTo(50_000);
        assertThat(config.resources().cpuShares()).isEqualTo(512);
        assertThat(config.cgroupParent()).as("guaranteed").isEqualTo("/troupe/node-1/poduid-1");
        Scene scene = new Scene(whole);
        assertThat(CgroupPlan.container(
                                scene.typed(), scene.container("main"), 1 << 30, OomVictims.of(false, Optional.empty()))
                        .memoryLimitBytes())
                .as("a container without a limit")
                .isEqualTo(64 << 20);
    }
}
