package dev.troupe.addons;

import dev.troupe.addons.ManifestFolder.Look;
import dev.troupe.addons.ManifestFolder.ManifestFile;
import dev.troupe.host.file.DirectoryIdentity;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What this process has seen happen in the folder. Only that is an order to delete. It is deliberately not stored: a folder that
 * differs at a start may have been restored, or not be mounted. Waits count looks, so that a clock that jumps shortens none.
 */
final class FolderWitness {
    /** Five minutes, in which a checkout can be deleted and cloned again. */
    private static final int PATIENT_LOOKS = 150;

    private final Map<String, Sighting> sightings = new HashMap<>();
    private long looks;

    /** A file as it was last seen. */
    private static final class Sighting {
        final Set<String> objects = new HashSet<>();
        final long firstLook;
        ManifestFile file;
        Look look;
        long lastChange;

        /** The looks since it has gone; {@link #PATIENT_LOOKS} or more if it counts as removed. */
        int goneLooks;

        Sighting(ManifestFile file, Look look, long number) {
            this.file = file;
            this.look = look;
            this.firstLook = number;
            this.lastChange = number;
        }
    }

    void observe(Look look) {
        looks++;
        Set<String> gone = new HashSet<>(sightings.keySet());
        for (ManifestFile file : look.files()) {
            Sighting seen = sightings.get(file.name());
            if (seen == null || device(file, seen.look) != device(file, look)) {
                seen = new Sighting(file, look, looks);
                sightings.put(file.name(), seen);
            }
            if (!seen.file.equals(file)) {
                seen.lastChange = looks;
            }
            seen.file = file;
            seen.look = look;
            seen.goneLooks = 0;
            gone.remove(file.name());
        }
        for (String name : gone) {
            Sighting seen = Objects.requireNonNull(sightings.get(name));
            seen.goneLooks = goneLooks(seen, look);
        }
    }

    /** Judges a missing file by the nearest directory above it that is still there. */
    private static int goneLooks(Sighting seen, Look look) {
        String path = seen.file.name();
        while (!path.isEmpty() && !look.unknown().contains(path)) {
            path = parent(path);
            DirectoryIdentity found = look.directories().get(path);
            if (found == null || look.unknown().contains(path)) {
                continue;
            }
            DirectoryIdentity former = seen.look.directories().get(path);
            boolean isSame = former != null && found.isSameAs(former);
            boolean hasFiles = look.filesBelow(path) > 0;
            if (isSame && path.equals(parent(seen.file.name())) && (hasFiles || seen.look.filesBelow(path) == 1)) {
                return PATIENT_LOOKS;
            }
            // Another directory without manifests, or one of another file system, may be a mount point.
            boolean mayBeRemoved = found.device() == device(seen.file, seen.look) && (isSame || hasFiles);
            return mayBeRemoved ? seen.goneLooks + 1 : 0;
        }
        return 0;
    }

    private static long device(ManifestFile file, Look look) {
        return Objects.requireNonNull(look.directories().get(parent(file.name())))
                .device();
    }

    private static String parent(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    /** Notes the ids of the objects that a file has now. */
    void sawObjects(String file, Collection<String> ids) {
        Objects.requireNonNull(sightings.get(file)).objects.addAll(ids);
    }

    /** Whether the file had this object while this process ran. */
    boolean sawObject(String file, String id) {
        Sighting seen = sightings.get(file);
        return seen != null && seen.objects.contains(id);
    }

    boolean sawRemoval(String file) {
        Sighting seen = sightings.get(file);
        return seen != null && seen.goneLooks >= PATIENT_LOOKS;
    }

    boolean sawChange(String file) {
        Sighting seen = sightings.get(file);
        return seen != null && seen.lastChange > seen.firstLook;
    }

    boolean wasThereAtStart(String file) {
        Sighting seen = sightings.get(file);
        return seen != null && seen.firstLook == 1;
    }

    /** Whether the file has come or changed in the last five minutes. */
    boolean isRecent(String file) {
        Sighting seen = sightings.get(file);
        return seen != null && looks - seen.lastChange < PATIENT_LOOKS;
    }

    /** For a file that has left, and of whose objects nothing remains to be done. */
    void forget(String file) {
        sightings.remove(file);
    }
}
