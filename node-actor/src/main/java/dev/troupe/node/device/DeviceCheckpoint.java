package dev.troupe.node.device;

import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.host.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which resources plugins provide, and which pod holds which device. A change counts only when it is on the disk. */
final class DeviceCheckpoint {
    private static final Logger LOG = LoggerFactory.getLogger(DeviceCheckpoint.class);

    private final Path file;

    /** Why the file cannot be read; empty if it can. Then nobody knows which devices are free. */
    private final String damage;

    private volatile Content content = new Content(Map.of(), Map.of());

    /**
     * The devices of one resource that a container holds.
     *
     * @param answer the plugin's answer to Allocate, as protobuf in Base64
     */
    record Grant(String resource, String container, List<String> ids, boolean preStart, String answer) {
        Grant {
            ids = List.copyOf(ids);
        }
    }

    /**
     * @param capacity by resource
     * @param grants by the uids of pods
     */
    record Content(Map<String, Integer> capacity, Map<String, List<Grant>> grants) {
        Content {
            capacity = Map.copyOf(capacity);
            grants = Map.copyOf(grants);
        }
    }

    DeviceCheckpoint(Path file) {
        this.file = file;
        String failure = "";
        try {
            content = Json.as(Json.read(Files.readAllBytes(file)), Content.class);
        } catch (NoSuchFileException e) {
            LOG.debug("no device plugin has registered yet");
        } catch (IOException | RuntimeException e) {
            failure = "cannot read " + file + ": " + Failures.text(e);
            LOG.error("{}; no pod gets a device", failure);
        }
        this.damage = failure;
    }

    String damage() {
        return damage;
    }

    Map<String, Integer> capacity() {
        return content.capacity();
    }

    Set<String> pods() {
        return content.grants().keySet();
    }

    List<Grant> of(String uid) {
        return content.grants().getOrDefault(uid, List.of());
    }

    List<Grant> of(String uid, String resource) {
        return of(uid).stream().filter(each -> each.resource().equals(resource)).toList();
    }

    /** The devices that all pods but one hold. */
    Set<String> heldByOthers(String uid, String resource) {
        Set<String> ids = new HashSet<>();
        pods().stream()
                .filter(other -> !other.equals(uid))
                .forEach(other -> of(other, resource).forEach(grant -> ids.addAll(grant.ids())));
        return ids;
    }

    void setCapacity(String resource, int count) {
        change(now -> new Content(with(now.capacity(), resource, count), now.grants()));
    }

    void forget(String resource) {
        change(now -> new Content(without(now.capacity(), resource), now.grants()));
    }

    /** Replaces what a pod holds of one resource. */
    void grant(String uid, String resource, List<Grant> grants) {
        change(now -> {
            Stream<Grant> others =
                    of(uid).stream().filter(each -> !each.resource().equals(resource));
            return new Content(
                    now.capacity(),
                    with(
                            now.grants(),
                            uid,
                            Stream.concat(others, grants.stream()).toList()));
        });
    }

    void release(String uid) {
        change(now -> new Content(now.capacity(), without(now.grants(), uid)));
    }

    private synchronized void change(UnaryOperator<Content> change) {
        Content next = change.apply(content);
        if (next.equals(content)) {
            return;
        }
        try {
            if (!damage.isEmpty()) {
                throw new IOException(damage);
            }
            DurableFiles.write(file, DurableFiles.Access.PRIVATE, Json.write(Json.toTree(next)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the checkpoint of devices", e);
        }
        content = next;
    }

    private static <T> Map<String, T> with(Map<String, T> map, String key, T value) {
        Map<String, T> copy = new HashMap<>(map);
        copy.put(key, value);
        return copy;
    }

    private static <T> Map<String, T> without(Map<String, T> map, String key) {
        Map<String, T> copy = new HashMap<>(map);
        copy.remove(key);
        return copy;
    }
}
