package dev.troupe.node;

import com.typesafe.config.Config;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.host.network.HostAddress;
import dev.troupe.node.plan.assign.CpuSettings;
import dev.troupe.node.plan.config.CgroupNames;
import dev.troupe.node.plan.config.Confinement;
import dev.troupe.node.plan.config.PodPaths;
import dev.troupe.node.plan.config.Swap;
import dev.troupe.node.plan.eviction.StorageSettings;
import dev.troupe.node.plan.image.ImageVerification;
import dev.troupe.node.plan.node.NodeRegistrationSpec;
import dev.troupe.node.plan.node.NodeTaint;
import dev.troupe.node.plan.node.ShutdownSettings;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of an agent: {@code troupe.node} of the configuration, whose reference.conf explains each entry.
 *
 * @param registration values for the Node object: {@code taints}, {@code pod-cidr}, {@code annotations}
 * @param endpointPort the port of the node's endpoint, or 0 if it has none
 * @param singleProcessOomKill whether a lack of memory kills only one process of a container; empty for the default of the host's control groups
 * @param staticPodPath the path of the manifests of static pods; empty if the node runs none
 * @param maxParallelImagePulls the maximum number of images that are pulled at once, or 0 for no limit
 * @param milliCpu the processor capacity of the node in millicores, or 0 for the machine's capacity
 * @param memoryBytes the memory capacity of the node, or 0 for the machine's capacity
 */
public record NodeAgentSettings(
        String name,
        List<String> addresses,
        List<String> externalAddresses,
        int endpointPort,
        Map<String, String> labels,
        NodeRegistrationSpec registration,
        PodPaths paths,
        long logMaxBytes,
        int logMaxFiles,
        String cgroupRoot,
        Path cgroupMount,
        Optional<Boolean> singleProcessOomKill,
        List<String> clusterDns,
        List<String> defaultDns,
        String clusterDomain,
        Path resolvConf,
        Path hostsFile,
        int maxPods,
        long milliCpu,
        long memoryBytes,
        long reservedMilliCpu,
        long reservedMemoryBytes,
        long reservedDiskBytes,
        CpuSettings cpus,
        Confinement confinement,
        Duration relistInterval,
        StorageSettings storage,
        Swap.Behavior swapBehavior,
        Optional<Path> staticPodPath,
        ImageVerification imageVerification,
        int maxParallelImagePulls,
        ShutdownSettings shutdown) {

    /** Reads the settings from the object at {@code troupe.node}. */
    public static NodeAgentSettings of(Config node) {
        String name = node.getString("name").isEmpty() ? hostname() : node.getString("name");
        Map<String, String> labels = new LinkedHashMap<>();
        node.getObject("labels").forEach((key, value) -> labels.put(key, String.valueOf(value.unwrapped())));
        node.getStringList("roles").forEach(role -> labels.put("node-role.kubernetes.io/" + role, ""));
        List<String> addresses = node.getStringList("addresses");
        String cgroupRoot = node.getString("cgroup-root");
        CpuSettings cpus = CpuSettings.of(node);
        return new NodeAgentSettings(
                name,
                addresses.isEmpty() ? List.of(firstAddress()) : addresses,
                externalAddresses(node),
                node.getInt("endpoint-port"),
                labels,
                registration(node),
                new PodPaths(Path.of(node.getString("state-directory")), Path.of(node.getString("log-directory"))),
                node.getBytes("log-max-size"),
                node.getInt("log-max-files"),
                cgroupRoot.isEmpty() ? "" : CgroupNames.child(cgroupRoot, name),
                Path.of(node.getString("cgroup-mount")),
                node.getString("single-process-oom-kill").isEmpty()
                        ? Optional.empty()
                        : Optional.of(node.getBoolean("single-process-oom-kill")),
                node.getStringList("cluster-dns"),
                node.getStringList("default-dns"),
                node.getString("cluster-domain"),
                Path.of(node.getString("resolv-conf")),
                Path.of(node.getString("hosts-file")),
                node.getInt("max-pods"),
                milli(node.getString("capacity.cpu")),
                whole(node.getString("capacity.memory")),
                cpus.reservedMilliCpu(),
                whole(node.getString("reserved.memory")),
                whole(node.getString("reserved.ephemeral-storage")),
                cpus,
                Confinement.of(node),
                node.getDuration("relist-interval"),
                StorageSettings.of(node),
                Swap.Behavior.parse(node.getString("swap-behavior")),
                Optional.of(node.getString("static-pod-path"))
                        .filter(path -> !path.isEmpty())
                        .map(Path::of),
                ImageVerification.of(node),
                node.getInt("max-parallel-image-pulls"),
                ShutdownSettings.of(node));
    }

    /**
     * The external addresses in their canonical notation.
     *
     * @param node the object at {@code troupe.node}
     */
    public static List<String> externalAddresses(Config node) {
        Map<IpFamily, String> byFamily = new LinkedHashMap<>();
        for (String text : node.getStringList("external-addresses")) {
            String place = "troupe.node.external-addresses (--node-external-ip) has " + text;
            IpAddress address = IpAddress.read(text)
                    .filter(HostAddress::isUsable)
                    .filter(usable -> !usable.toInetAddress().isLoopbackAddress())
                    .orElseThrow(() ->
                            new IllegalArgumentException(place + ", which is no IP address that others can reach"));
            if (byFamily.put(IpFamily.of(address), address.toString()) != null) {
                throw new IllegalArgumentException(place + ", but may have only one address of each family");
            }
        }
        return List.copyOf(byFamily.values());
    }

    private static NodeRegistrationSpec registration(Config node) {
        Map<String, String> annotations = new LinkedHashMap<>();
        node.getObject("annotations").forEach((key, value) -> annotations.put(key, String.valueOf(value.unwrapped())));
        return new NodeRegistrationSpec(
                node.getStringList("taints").stream().map(NodeTaint::parse).toList(),
                node.getString("pod-cidr"),
                annotations);
    }

    private static long milli(String quantity) {
        return quantity.isEmpty()
                ? 0
                : new Quantity(quantity).getNumericalAmount().movePointRight(3).longValue();
    }

    private static long whole(String quantity) {
        return quantity.isEmpty()
                ? 0
                : new Quantity(quantity).getNumericalAmount().longValue();
    }

    private static String hostname() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname"))
                    .strip()
                    .toLowerCase(Locale.ROOT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String firstAddress() {
        try {
            for (NetworkInterface link : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                for (InetAddress address : Collections.list(link.getInetAddresses())) {
                    if (link.isUp() && address instanceof Inet4Address && !address.isLoopbackAddress()) {
                        return address.getHostAddress();
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "127.0.0.1";
    }
}
