package dev.troupe.storage.csi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.protocol.volume.KubeletPaths;
import dev.troupe.protocol.volume.csi.CsiDriver;
import dev.troupe.protocol.volume.csi.CsiDriver.Ability;
import dev.troupe.protocol.volume.csi.CsiDrivers;
import dev.troupe.protocol.volume.csi.CsiVolume;
import dev.troupe.storage.VolumeOwnership;
import dev.troupe.storage.plan.CsiVolumeSource;
import dev.troupe.storage.plan.VolumeSpec;
import dev.troupe.storage.port.Mounts;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The volumes of CSI drivers. Drivers run in containers that see this node's folder as {@code /var/lib/kubelet}, and their
 * mounts there appear on the node. The order of calls is that of the CSI specification: stage once on a node, publish for
 * each pod, unpublish, and unstage after the last pod.
 */
public final class CsiVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(CsiVolumes.class);
    private static final String FACTS = "csi.storage.k8s.io/";
    private static final String PLUGIN = "kubernetes.io~csi";
    private static final BackOff LOOKS = new BackOff(Duration.ofMillis(100), Duration.ofSeconds(2));

    /** Then the agent tries again, or ends a pod that has been deleted meanwhile. */
    private static final Duration ATTACH_LIMIT = Duration.ofSeconds(20);

    private static final long TOKEN_SECONDS = 3600;

    private final String node;
    private final KubeletPaths paths;
    private final CsiDrivers drivers;
    private final CsiObjects objects;
    private final Mounts mounts;
    private final CsiExpansion expansion;
    private final Map<String, ReentrantLock> locks = new ConcurrentHashMap<>();

    public CsiVolumes(String node, KubeletPaths paths, CsiDrivers drivers, CsiObjects objects, Mounts mounts) {
        this.node = node;
        this.paths = paths;
        this.drivers = drivers;
        this.objects = objects;
        this.mounts = mounts;
        this.expansion = new CsiExpansion(objects);
    }

    /** Where this node keeps what drivers expect below a kubelet's folder. */
    public KubeletPaths paths() {
        return paths;
    }

    /** Mounts a volume for a pod; returns its folder or block device. */
    public Path mount(VolumeSpec.Csi spec, Pod pod, @Nullable Long group) throws IOException {
        CsiDriver driver = driver(spec.driver());
        JsonNode settings = objects.driver(spec.driver());
        JsonNode features = settings == null ? Json.object() : settings.path("spec");
        if (spec.isEphemeral()
                && !Json.texts(features.path("volumeLifecycleModes")).contains("Ephemeral")) {
            throw new IOException("volume mode \"Ephemeral\" not supported by driver " + spec.driver());
        }
        String relative = "pods/" + pod.getMetadata().getUid() + "/volumes/" + PLUGIN + "/" + spec.volume();
        String target = KubeletPaths.forDrivers(relative + "/mount");
        Path path = paths.real(target);
        boolean isMounted = mounts.below(path).contains(path);
        if (isMounted && !features.path("requiresRepublish").asBoolean()) {
            return path;
        }
        boolean attaches =
                !spec.isEphemeral() && features.path("attachRequired").asBoolean(true);
        String attachment = attaches ? CsiVolumeSource.attachment(spec.handle(), spec.driver(), node) : "";
        String staging = !spec.isEphemeral() && driver.has(Ability.STAGE) ? stagingPath(spec) : "";
        CsiVolume volume = volume(spec, group, attaches ? awaitAttached(attachment) : Map.of());
        VolumeRecord memory = new VolumeRecord(
                paths.real(KubeletPaths.forDrivers(relative)),
                spec.driver(),
                spec.handle(),
                attachment,
                staging,
                spec.isBlock());
        CsiVolume ofPod = forPod(volume, spec, pod, features);
        ReentrantLock lock = lock(memory);
        lock.lock();
        try {
            memory.write();
            if (!staging.isEmpty()) {
                Files.createDirectories(paths.real(staging));
                driver.stage(volume.withSecrets(objects.secret(spec.stageSecret())), staging);
            }
            driver.publish(ofPod, staging, target, spec.isReadOnly());
        } finally {
            lock.unlock();
        }
        if (!isMounted && !spec.isBlock() && !spec.isReadOnly() && givesToGroup(driver, features, spec)) {
            VolumeOwnership.offerToGroup(path, pod);
        }
        return path;
    }

    /** Adds what the driver wants to know about the pod. */
    private CsiVolume forPod(CsiVolume volume, VolumeSpec.Csi spec, Pod pod, JsonNode features) {
        Map<String, String> context = new LinkedHashMap<>(spec.attributes());
        Map<String, String> secrets = new HashMap<>(objects.secret(spec.publishSecret()));
        if (features.path("podInfoOnMount").asBoolean()) {
            addPod(context, pod, spec.isEphemeral());
        }
        addTokens(features.path("serviceAccountTokenInSecrets").asBoolean() ? secrets : context, pod, features);
        return volume.with(context, secrets);
    }

    static CsiVolume volume(VolumeSpec.Csi spec, @Nullable Long group, Map<String, String> attachment) {
        return new CsiVolume(
                spec.handle(),
                spec.accessMode(),
                spec.isBlock(),
                spec.fileSystem(),
                spec.mountOptions(),
                group,
                spec.attributes(),
                attachment,
                Map.of());
    }

    /** Enlarges the file systems of mounted volumes that have grown. */
    public void expand() {
        try {
            for (VolumeRecord memory : all()) {
                Optional<CsiDriver> driver = drivers.find(memory.driver());
                if (driver.isPresent()) {
                    expansion.check(memory, driver.get(), target(memory));
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot read the CSI volumes of this node: {}", Failures.text(e));
        }
    }

    /** Where a pod's volume is, for the driver. */
    private String target(VolumeRecord memory) {
        return KubeletPaths.forDrivers(
                paths.folder().relativize(memory.folder().resolve("mount")).toString());
    }

    private CsiDriver driver(String name) throws IOException {
        return drivers.find(name)
                .orElseThrow(() ->
                        new IOException("driver name " + name + " not found in the list of registered CSI drivers"));
    }

    private static String stagingPath(VolumeSpec.Csi spec) {
        return KubeletPaths.forDrivers(
                spec.isBlock()
                        ? "plugins/kubernetes.io/csi/volumeDevices/staging/" + spec.volume()
                        : "plugins/kubernetes.io/csi/" + spec.driver() + "/" + CsiVolumeSource.digest(spec.handle())
                                + "/globalmount");
    }

    private ReentrantLock lock(VolumeRecord memory) {
        return locks.computeIfAbsent(memory.driver() + "^" + memory.handle(), _ -> new ReentrantLock());
    }

    /** The driver's controller attaches the volume to this node. Returns what it tells the node about that. */
    private Map<String, String> awaitAttached(String name) throws IOException {
        long end = System.nanoTime() + ATTACH_LIMIT.toNanos();
        Duration pause = LOOKS.first();
        while (true) {
            JsonNode attachment = objects.attachment(name);
            JsonNode status = attachment == null ? Json.object() : attachment.path("status");
            if (status.path("attached").asBoolean()) {
                Map<String, String> metadata = new LinkedHashMap<>();
                status.path("attachmentMetadata")
                        .properties()
                        .forEach(field ->
                                metadata.put(field.getKey(), field.getValue().asText()));
                return metadata;
            }
            if (System.nanoTime() - end > 0) {
                String cause = status.at("/attachError/message").asText();
                throw new IOException(
                        "the volume is not attached to this node yet" + (cause.isEmpty() ? "" : ": " + cause));
            }
            pause(pause);
            pause = LOOKS.next(pause);
        }
    }

    private static void pause(Duration length) throws IOException {
        try {
            Thread.sleep(length);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static void addPod(Map<String, String> context, Pod pod, boolean isEphemeral) {
        String account = pod.getSpec().getServiceAccountName();
        context.put(FACTS + "pod.name", pod.getMetadata().getName());
        context.put(FACTS + "pod.namespace", pod.getMetadata().getNamespace());
        context.put(FACTS + "pod.uid", pod.getMetadata().getUid());
        context.put(FACTS + "serviceAccount.name", account == null ? "" : account);
        context.put(FACTS + "ephemeral", Boolean.toString(isEphemeral));
    }

    private void addTokens(Map<String, String> target, Pod pod, JsonNode features) {
        ObjectNode tokens = Json.object();
        for (JsonNode request : features.path("tokenRequests")) {
            String audience = Json.text(request, "audience");
            long seconds = request.path("expirationSeconds").asLong(TOKEN_SECONDS);
            tokens.putObject(audience).put("token", objects.token(pod, audience, seconds));
        }
        if (!tokens.isEmpty()) {
            target.put(FACTS + "serviceAccount.tokens", tokens.toString());
        }
    }

    /** By default only for file systems that one node writes, because others may not know groups. */
    private static boolean givesToGroup(CsiDriver driver, JsonNode features, VolumeSpec.Csi spec) throws IOException {
        return !driver.has(Ability.SET_GROUP)
                && switch (Json.text(features, "fsGroupPolicy")) {
                    case "File" -> true;
                    case "None" -> false;
                    default -> !spec.fileSystem().isEmpty() && spec.accessMode().startsWith("ReadWriteOnce");
                };
    }

    /** The names of the PersistentVolumes, or of the pod's ephemeral volumes, that are mounted for a pod. */
    public Set<String> mounted(String podUid) throws IOException {
        Set<String> names = new TreeSet<>();
        VolumeRecord.in(volumes(podUid))
                .forEach(memory -> names.add(memory.folder().getFileName().toString()));
        return names;
    }

    /**
     * Unmounts all CSI volumes of a pod.
     *
     * @throws IOException with the first cause, if some are still mounted
     */
    public void unmount(String podUid) throws IOException {
        IOException failure = null;
        for (VolumeRecord memory : VolumeRecord.in(volumes(podUid))) {
            ReentrantLock lock = lock(memory);
            lock.lock();
            try {
                unmount(memory);
            } catch (IOException e) {
                failure = failure == null ? e : failure;
            } finally {
                lock.unlock();
            }
        }
        if (failure != null) {
            throw failure;
        }
        VolumeRecord.deleteUnrecorded(volumes(podUid));
        Path pod = paths.folder().resolve("pods").resolve(podUid);
        for (Path empty : List.of(volumes(podUid), pod.resolve("volumes"), pod)) {
            Files.deleteIfExists(empty);
        }
    }

    private Path volumes(String podUid) {
        return paths.folder().resolve("pods").resolve(podUid).resolve("volumes").resolve(PLUGIN);
    }

    private void unmount(VolumeRecord memory) throws IOException {
        CsiDriver driver = driver(memory.driver());
        Path target = memory.folder().resolve("mount");
        driver.unpublish(memory.handle(), target(memory));
        if (mounts.below(target).contains(target)) {
            mounts.unmount(target);
        }
        Files.deleteIfExists(target);
        boolean isLast = all().stream()
                .noneMatch(
                        other -> other.isSameVolume(memory) && !other.folder().equals(memory.folder()));
        if (isLast && !memory.staging().isEmpty()) {
            driver.unstage(memory.handle(), memory.staging());
            Path staging = paths.real(memory.staging());
            Files.deleteIfExists(staging);
            if (!memory.isBlock()) {
                Files.deleteIfExists(staging.getParent());
            }
        }
        try (Stream<Path> files = Files.list(memory.folder())) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(memory.folder());
    }

    private List<VolumeRecord> all() throws IOException {
        List<VolumeRecord> records = new ArrayList<>();
        for (String pod : pods()) {
            records.addAll(VolumeRecord.in(volumes(pod)));
        }
        return records;
    }

    /** The uids of pods with CSI volumes. */
    public Set<String> pods() throws IOException {
        Path pods = paths.folder().resolve("pods");
        if (!Files.isDirectory(pods)) {
            return Set.of();
        }
        try (Stream<Path> folders = Files.list(pods)) {
            Set<String> uids = new TreeSet<>();
            folders.forEach(folder -> uids.add(folder.getFileName().toString()));
            return uids;
        }
    }

    /** The attached volumes that this node's pods use, as in {@code status.volumesInUse} of a Node. */
    public Set<String> inUse() throws IOException {
        Set<String> names = new TreeSet<>();
        for (VolumeRecord memory : all()) {
            if (!memory.attachment().isEmpty()) {
                names.add("kubernetes.io/csi/" + memory.driver() + "^" + memory.handle());
            }
        }
        return names;
    }
}
