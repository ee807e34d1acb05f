package dev.troupe.addons;

import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.codec.ManifestDocument;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes the cluster agree with this node's files once.
 *
 * <ol>
 *   <li>It stores each file's inventory before it applies the file, so that no object is forgotten after a crash.
 *   <li>It reads the inventories again. Of two nodes that give up an object at the same time, at least one sees that both have.
 *   <li>It applies each object, unless a newer file has it with another content.
 *   <li>It deletes the objects that no file of any node has any more.
 * </ol>
 */
final class AddOnRound {
    private static final Set<String> FIRST_KINDS = Set.of("Namespace", "CustomResourceDefinition");

    private final AddOnApi api;
    private final ManifestFolder folder;
    private final String node;
    private final String nodeUid;
    private final List<Problem> problems = new ArrayList<>();

    /** A new file whose objects are not known may be an old one under another name. Nothing is deleted then. */
    private boolean hasUnknownFile;

    /**
     * Why a file, or an object of it, is not as it should be.
     *
     * @param inventory the file's ConfigMap, for events; null if it could not be stored
     */
    record Problem(String file, String message, @Nullable StoredObject inventory) {}

    /** A file and the objects that it has now, with their places. */
    private record AddOn(Inventory inventory, StoredObject stored, Map<Inventory.Item, ManifestDocument> objects) {}

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    AddOnRound(AddOnApi api, ManifestFolder folder, String node, String nodeUid) {
        this.api = api;
        this.folder = folder;
        this.node = node;
        this.nodeUid = nodeUid;
    }

    /** @throws IOException if the API does not answer */
    List<Problem> run(List<ManifestFolder.ManifestFile> files) throws IOException {
        Map<String, Inventory> before = new TreeMap<>();
        api.inventories().stream()
                .filter(each -> each.node().equals(node))
                .forEach(each -> before.put(each.file(), each));
        List<AddOn> addOns = new ArrayList<>();
        for (ManifestFolder.ManifestFile file : files) {
            Inventory known =
                    Objects.requireNonNullElse(before.remove(file.name()), Inventory.empty(node, file.name()));
            if (!attempt(file.name(), null, () -> addOns.add(record(file, known)))) {
                hasUnknownFile = true;
            }
        }
        for (Inventory removed : before.values()) {
            Inventory empty = removed.with(removed.modified(), Map.of());
            attempt(removed.file(), null, () -> addOns.add(new AddOn(empty, api.store(empty, nodeUid), Map.of())));
        }
        List<Inventory> all = api.inventories();
        for (AddOn addOn : addOns) {
            apply(addOn, all);
        }
        for (AddOn addOn : hasUnknownFile ? List.<AddOn>of() : addOns) {
            boolean hasLeft = before.containsKey(addOn.inventory().file());
            attempt(addOn.inventory().file(), addOn.stored(), () -> prune(addOn, all, hasLeft));
        }
        return problems;
    }

    /** While a file has an object that cannot be located, or cannot be read at all, it keeps all objects that it had. */
    private AddOn record(ManifestFolder.ManifestFile file, Inventory known) throws IOException {
        List<String> errors = new ArrayList<>();
        Map<String, Inventory.Item> items = new HashMap<>();
        Map<Inventory.Item, ManifestDocument> objects = new LinkedHashMap<>();
        for (ManifestDocument document : documents(file, errors)) {
            try {
                Inventory.Item item = api.locate(document);
                if (items.putIfAbsent(item.id(), item) != null) {
                    throw new IllegalStateException(document.origin() + ": the file has this object twice");
                }
                objects.put(item, document);
            } catch (IllegalStateException e) {
                errors.add(Failures.text(e));
            }
        }
        if (!errors.isEmpty()) {
            hasUnknownFile |= known.wanted().isEmpty();
            known.wanted().forEach(items::putIfAbsent);
        }
        Inventory now = known.with(objects.isEmpty() ? known.modified() : file.modified(), items);
        StoredObject stored = api.store(now, nodeUid);
        errors.forEach(message -> problems.add(new Problem(file.name(), message, stored)));
        return new AddOn(now, stored, objects);
    }

    private List<ManifestDocument> documents(ManifestFolder.ManifestFile file, List<String> errors) {
        try {
            return folder.read(file).stream()
                    .sorted(Comparator.comparing(
                            document -> !FIRST_KINDS.contains(Json.text(document.object(), "kind"))))
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            errors.add(Failures.text(e));
            return List.of();
        }
    }

    private void apply(AddOn addOn, List<Inventory> all) throws IOException {
        String file = addOn.inventory().file();
        for (Map.Entry<Inventory.Item, ManifestDocument> object :
                addOn.objects().entrySet()) {
            Inventory.Item item = object.getKey();
            Inventory deciding = Inventory.deciding(item.id(), all).orElse(addOn.inventory());
            if (item.equals(deciding.wanted().get(item.id()))) {
                attempt(file, addOn.stored(), () -> api.apply(item, object.getValue()));
            } else {
                String message = object.getValue().origin() + ": the newer file " + deciding.file() + " on "
                        + deciding.node() + " has this object with another content, which counts";
                problems.add(new Problem(file, message, addOn.stored()));
            }
        }
    }

    private void prune(AddOn addOn, List<Inventory> all, boolean fileHasLeft) throws IOException {
        Inventory inventory = addOn.inventory();
        Map<String, Inventory.Item> remaining = new TreeMap<>();
        for (Inventory.Item item : inventory.leaving().values()) {
            boolean isWanted = Inventory.deciding(item.id(), all).isPresent();
            if (!isWanted && !attempt(inventory.file(), addOn.stored(), () -> api.delete(item))) {
                remaining.put(item.id(), item);
            }
        }
        if (fileHasLeft && remaining.isEmpty()) {
            api.forget(inventory);
        } else if (!remaining.equals(inventory.leaving())) {
            api.store(inventory.stillLeaving(remaining), nodeUid);
        }
    }

    /** A refusal concerns one file, and stops no other. Returns whether the step has succeeded. */
    private boolean attempt(String file, @Nullable StoredObject inventory, Step step) throws IOException {
        try {
            step.run();
            return true;
        } catch (IllegalStateException refusal) {
            problems.add(new Problem(file, Failures.text(refusal), inventory));
            return false;
        }
    }
}
