package dev.troupe.storage.binder;

import dev.troupe.protocol.object.StoredObject;

/** Tells the binder's own pods from others. */
public final class HelperPod {
    private HelperPod() {}

    /** Whether the pod changes the files of a volume, and then ends. */
    public static boolean is(StoredObject pod) {
        return HelperPods.watched().test(pod);
    }
}
