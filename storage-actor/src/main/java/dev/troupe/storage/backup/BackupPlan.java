package dev.troupe.storage.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.VolumeContent;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Phase;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.VolumePolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next write for the backups of one volume.
 *
 * <p>After {@code init --from-backup}, a volume whose order for backups is older than the restoration gets {@link #IN_DOUBT}.
 * The mark ends when its node has shown content, or when a restoration is ordered because that node is gone or has none.
 *
 * @param subject null if the volume is gone or has no claim
 * @param copies those of the volume that {@link #isOwn}
 * @param head the journal's revision, which makes names unique for all time
 * @param restored see {@link RestoredCluster#revision}
 */
record BackupPlan(
        @Nullable Subject subject,
        List<VolumeCopy> copies,
        Map<String, BackupNode> nodes,
        long head,
        long restored,
        Instant now) {
    /** The annotation of a PersistentVolume. Its value is the name of the VolumeOperation that would restore it. */
    static final String IN_DOUBT = "local.troupe.dev/restore-if-lost";

    private static final Pattern NAME = Pattern.compile("(?:backup|probe)-(\\d{1,18})-[0-9a-z]+");
    private static final int UID_CHARACTERS = 32;
    private static final Duration KEEP_WITHOUT_NODE = Duration.ofDays(7);

    /**
     * A bound volume.
     *
     * @param isPolicyKnown false if its class is missing or its annotation is malformed
     * @param restorations the claim's VolumeOperations of the type Restore
     */
    record Subject(
            StoredObject volume,
            StoredObject claim,
            VolumePolicy policy,
            boolean isPolicyKnown,
            List<StoredObject> restorations) {}

    sealed interface Write {
        record Create(ResourceKey key, ObjectNode object) implements Write {}

        record Patch(ResourceKey key, ObjectNode patch) implements Write {}

        record Delete(VolumeCopy copy) implements Write {}
    }

    static boolean isOwn(VolumeCopy copy) {
        return (copy.purpose() == Purpose.BACKUP || copy.purpose() == Purpose.FORMER)
                && NAME.matcher(copy.name()).matches();
    }

    Optional<Write> next() {
        return copies.stream()
                .filter(this::hasEnded)
                .<Write>map(Write.Delete::new)
                .findFirst()
                .or(() -> subject == null ? discardAll() : next(subject));
    }

    /** The order that is in force. */
    Optional<VolumeCopy> current() {
        return orders().stream().findFirst();
    }

    private List<VolumeCopy> orders() {
        return copies.stream()
                .filter(copy -> copy.purpose() == Purpose.BACKUP && !copy.isToBeDiscarded())
                .sorted(Comparator.comparingLong(BackupPlan::revision).reversed())
                .toList();
    }

    private boolean hasEnded(VolumeCopy copy) {
        if (copy.purpose() == Purpose.FORMER) {
            // Never discard it: it stands for the volume itself.
            return subject == null
                    || doubt(subject).isEmpty()
                    || revision(copy) <= restored
                    || home(subject)
                            .filter(home -> home.name().equals(copy.node()))
                            .isEmpty();
        }
        Instant created = ObjectMetaView.of(copy.tree()).creationTimestamp();
        return copy.phase() == Phase.DISCARDED
                || (copy.isToBeDiscarded()
                        && !nodes.containsKey(copy.node())
                        && now.isAfter(created.plus(KEEP_WITHOUT_NODE)));
    }

    private Optional<Write> next(Subject bound) {
        if (!doubt(bound).isEmpty()) {
            return discardAll().or(() -> resolveDoubt(bound));
        }
        if (orders().stream().anyMatch(order -> revision(order) <= restored)) {
            return Optional.of(mark(bound, name("restore", bound)));
        }
        if (bound.restorations().stream().anyMatch(BackupPlan::isRunning)) {
            return discardAll();
        }
        Optional<Duration> interval = bound.policy().backup();
        if (interval.isEmpty()) {
            return bound.isPolicyKnown() ? discardAll() : current().flatMap(order -> follow(bound, order.interval()));
        }
        return follow(bound, interval.get());
    }

    private static boolean isRunning(StoredObject operation) {
        return !List.of("Succeeded", "Failed")
                .contains(Json.text(operation.view().path("status"), "phase"));
    }

    private Optional<Write> follow(Subject bound, Duration interval) {
        List<VolumeCopy> orders = orders();
        if (orders.size() > 1) {
            return Optional.of(discard(orders.getLast()));
        }
        BackupNode home = home(bound).filter(BackupNode::canCopy).orElse(null);
        if (home == null || !VolumeContent.of(bound.volume().view()).equals(VolumeContent.CREATED)) {
            return Optional.empty();
        }
        ObjectNode spec = Json.object().put("intervalSeconds", interval.toSeconds());
        spec.putObject("source")
                .put("nodeName", home.name())
                .put("volumeName", bound.volume().key().name());
        VolumeCopy order = current().orElse(null);
        // While the volume's node is away, another node could do no better, and the last backup's time would be lost.
        if (order == null || (home.isReady() && !isWellPlaced(order, home, bound))) {
            Optional<BackupNode> node = archiveFor(home, bound);
            if (node.isPresent()) {
                ObjectNode copy = draft("backup", Purpose.BACKUP, node.get(), bound);
                Json.child(copy, "spec").setAll(spec);
                return Optional.of(create(copy));
            }
        }
        return order == null
                        || (order.sourceNode().equals(home.name())
                                && order.interval().equals(interval))
                ? Optional.empty()
                : Optional.of(patch(order, spec));
    }

    private boolean isWellPlaced(VolumeCopy order, BackupNode home, Subject bound) {
        BackupNode node = nodes.get(order.node());
        return node != null
                && node.canGoOn(now)
                && (node.equals(home) || !home.canBegin())
                && order.claim().equals(claimName(bound));
    }

    /** The volumes of workers are spread over the control nodes. */
    private Optional<BackupNode> archiveFor(BackupNode home, Subject bound) {
        if (home.canBegin()) {
            return Optional.of(home);
        }
        List<BackupNode> able = nodes.values().stream()
                .filter(BackupNode::canBegin)
                .sorted(Comparator.comparing(BackupNode::name))
                .toList();
        int hash = bound.volume().key().name().hashCode();
        return able.isEmpty() ? Optional.empty() : Optional.of(able.get(Math.floorMod(hash, able.size())));
    }

    private Optional<Write> resolveDoubt(Subject bound) {
        if (bound.restorations().stream()
                .anyMatch(each -> isRunning(each) || each.key().name().equals(doubt(bound)))) {
            return Optional.of(mark(bound, null));
        }
        BackupNode home = home(bound).orElse(null);
        Optional<VolumeCopy> probe =
                copies.stream().filter(copy -> copy.purpose() == Purpose.FORMER).findFirst();
        Phase answer = probe.map(VolumeCopy::phase).orElse(Phase.PENDING);
        if (answer == Phase.READY) {
            return Optional.of(mark(bound, null));
        }
        if (home == null || home.isFenced() || answer == Phase.LOST) {
            return Optional.of(restoration(bound));
        }
        return probe.isPresent() ? Optional.empty() : Optional.of(create(draft("probe", Purpose.FORMER, home, bound)));
    }

    private static Write restoration(Subject bound) {
        ResourceKey claim = bound.claim().key();
        ObjectNode operation = Json.object().put("apiVersion", "troupe.dev/v1").put("kind", "VolumeOperation");
        operation.putObject("metadata").put("name", doubt(bound)).put("namespace", claim.namespace());
        operation.putObject("spec").put("type", "Restore").put("claimName", claim.name());
        return new Write.Create(
                new ResourceKey(Resources.VOLUME_OPERATIONS, claim.namespace(), doubt(bound)), operation);
    }

    private Optional<BackupNode> home(Subject bound) {
        List<String> hostnames = VolumeHome.hostnames(bound.volume().view());
        return nodes.values().stream()
                .filter(node -> hostnames.contains(node.hostname()))
                .min(Comparator.comparing((BackupNode node) -> !node.isReady()).thenComparing(BackupNode::name));
    }

    private static String doubt(Subject bound) {
        return bound.volume().metadata().annotation(IN_DOUBT);
    }

    private static Write mark(Subject bound, @Nullable String value) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata").putObject("annotations").put(IN_DOUBT, value);
        return new Write.Patch(bound.volume().key(), patch);
    }

    private Optional<Write> discardAll() {
        return current().map(BackupPlan::discard);
    }

    private static Write discard(VolumeCopy copy) {
        return patch(copy, Json.object().put("discard", true));
    }

    private static Write patch(VolumeCopy copy, ObjectNode spec) {
        return new Write.Patch(VolumeCopy.key(copy.name()), Json.object().set("spec", spec));
    }

    private static Write create(ObjectNode copy) {
        return new Write.Create(VolumeCopy.key(new VolumeCopy(copy).name()), copy);
    }

    private ObjectNode draft(String prefix, Purpose purpose, BackupNode node, Subject bound) {
        StoredObject volume = bound.volume();
        VolumeForm form = VolumeForm.of(volume.view());
        return VolumeCopy.draft(
                name(prefix, bound), purpose, node.name(), volume.key().name(), claimName(bound), form);
    }

    private static String claimName(Subject bound) {
        return bound.claim().key().namespace() + '/' + bound.claim().key().name();
    }

    private String name(String prefix, Subject bound) {
        String uid = bound.volume().header().uid().replaceAll("[^0-9a-z]", "");
        return prefix + '-' + head + '-' + uid.substring(0, Math.min(uid.length(), UID_CHARACTERS));
    }

    /** The head at its creation. */
    private static long revision(VolumeCopy copy) {
        Matcher parts = NAME.matcher(copy.name());
        return parts.matches() ? Long.parseLong(parts.group(1)) : Long.MAX_VALUE;
    }
}
