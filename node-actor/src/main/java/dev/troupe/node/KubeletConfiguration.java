package dev.troupe.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.node.plan.assign.CpuSets;
import dev.troupe.node.plan.config.CgroupNames;
import dev.troupe.node.plan.eviction.DiskThresholds;
import dev.troupe.node.plan.eviction.SoftEviction;
import dev.troupe.node.plan.eviction.StorageSettings;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.TreeMap;

/** The settings of an agent that a kubelet has too, in the format of its {@code /configz}. */
final class KubeletConfiguration {
    private static final double PERCENT = 100;

    private KubeletConfiguration() {}

    static JsonNode of(NodeAgentSettings settings) {
        ObjectNode page = Json.object();
        ObjectNode config = page.putObject("kubeletconfig")
                .put("apiVersion", "kubelet.config.k8s.io/v1beta1")
                .put("kind", "KubeletConfiguration")
                .put("enableServer", true)
                .put("address", settings.addresses().getFirst())
                .put("port", settings.endpointPort())
                .put("readOnlyPort", 0)
                .put("rotateCertificates", true)
                .put("enableSystemLogHandler", true)
                .put("enableSystemLogQuery", false)
                .put("clusterDomain", settings.clusterDomain())
                .put("resolvConf", settings.resolvConf().toString())
                .put("cgroupDriver", CgroupNames.isSlice(settings.cgroupRoot()) ? "systemd" : "cgroupfs")
                .put("cgroupRoot", settings.cgroupRoot())
                .put("cpuManagerPolicy", settings.cpus().exclusive() ? "static" : "none")
                .put("reservedSystemCPUs", CpuSets.text(settings.cpus().reserved()))
                .put("maxPods", settings.maxPods())
                .put("podPidsLimit", settings.confinement().podPidsLimit())
                .put("seccompDefault", settings.confinement().seccomp())
                .put("podLogsDir", settings.paths().logs().toString())
                .put(
                        "containerLogMaxSize",
                        Quantity.ofBytes(settings.logMaxBytes()).toString())
                .put("containerLogMaxFiles", settings.logMaxFiles())
                .put("shutdownGracePeriod", text(settings.shutdown().total()))
                .put("shutdownGracePeriodCriticalPods", text(settings.shutdown().critical()));
        settings.confinement().sysctls().allowedUnsafe().forEach(config.putArray("allowedUnsafeSysctls")::add);
        settings.clusterDns().forEach(config.putArray("clusterDNS")::add);
        settings.singleProcessOomKill().ifPresent(single -> config.put("singleProcessOOMKill", single));
        ObjectNode authentication = config.putObject("authentication");
        authentication.putObject("anonymous").put("enabled", false);
        authentication.putObject("webhook").put("enabled", true);
        config.putObject("authorization").put("mode", "Webhook");
        config.putObject("systemReserved")
                .put("cpu", settings.reservedMilliCpu() + "m")
                .put("memory", Quantity.ofBytes(settings.reservedMemoryBytes()).toString())
                .put(
                        "ephemeral-storage",
                        Quantity.ofBytes(settings.reservedDiskBytes()).toString());
        settings.staticPodPath().ifPresent(path -> config.put("staticPodPath", path.toString()));
        config.put("failSwapOn", false)
                .putObject("memorySwap")
                .put("swapBehavior", settings.swapBehavior().text());
        storage(config, settings.storage());
        softEviction(config, settings.storage().soft());
        return page;
    }

    private static void storage(ObjectNode config, StorageSettings storage) {
        config.put("imageGCHighThresholdPercent", storage.images().highPercent())
                .put("imageGCLowThresholdPercent", storage.images().lowPercent())
                .put("imageMinimumGCAge", text(storage.images().minimumAge()))
                .put("imageMaximumGCAge", text(storage.images().maximumAge()))
                .put("nodeStatusMaxImages", storage.maxReportedImages())
                .put("evictionPressureTransitionPeriod", text(storage.pressureTransition()))
                .putObject("evictionHard")
                .put("memory.available", text(storage.memory()))
                .put("pid.available", text(storage.pids()))
                .put("nodefs.available", text(storage.thresholds().nodeBytes()))
                .put("nodefs.inodesFree", text(storage.thresholds().nodeInodes()))
                .put("imagefs.available", text(storage.thresholds().imageBytes()))
                .put("imagefs.inodesFree", text(storage.thresholds().imageInodes()));
    }

    private static void softEviction(ObjectNode config, SoftEviction soft) {
        config.put("evictionMaxPodGracePeriod", soft.maxPodGrace().toSeconds());
        new TreeMap<>(soft.thresholds()).forEach((signal, threshold) -> {
            Json.child(config, "evictionSoft").put(signal, text(threshold.least()));
            Json.child(config, "evictionSoftGracePeriod").put(signal, text(threshold.grace()));
        });
        new TreeMap<>(soft.minimumReclaim())
                .forEach((signal, least) ->
                        Json.child(config, "evictionMinimumReclaim").put(signal, text(least)));
    }

    private static String text(DiskThresholds.Least least) {
        return least.amount() > 0
                ? Quantity.ofBytes(least.amount()).toString()
                : new BigDecimal(least.part() * PERCENT, MathContext.DECIMAL32)
                                .stripTrailingZeros()
                                .toPlainString()
                        + '%';
    }

    private static String text(Duration duration) {
        return duration.toSeconds() + "s";
    }
}
