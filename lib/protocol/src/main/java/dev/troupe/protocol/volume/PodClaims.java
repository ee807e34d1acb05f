package dev.troupe.protocol.volume;

import dev.troupe.api.view.PodSpecView;
import dev.troupe.api.view.VolumeView;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.List;

/** The PersistentVolumeClaims of a pod. */
public final class PodClaims {
    /** Claims have this finalizer while pods use them. */
    public static final String FINALIZER = "kubernetes.io/pvc-protection";

    private PodClaims() {}

    /** The names of the claims, also of those that the pod's ephemeral volumes create. */
    public static List<String> of(String podName, PodSpecView spec) {
        List<String> names = new ArrayList<>();
        for (VolumeView volume : spec.volumes()) {
            String claim = volume.claimName();
            if (claim != null) {
                names.add(claim);
            } else if (volume.isEphemeral()) {
                names.add(ephemeral(podName, volume.name()));
            }
        }
        return names;
    }

    /** False if the pod has no claims for sure. This needs no parsing. */
    public static boolean mayExist(StoredObject pod) {
        return pod.mentions("\"persistentVolumeClaim\"") || pod.mentions("\"ephemeral\"");
    }

    /** The claim that an ephemeral volume creates. */
    public static String ephemeral(String podName, String volume) {
        return podName + '-' + volume;
    }

    /** Whether an ephemeral volume of the pod creates this claim. */
    public static boolean isEphemeral(String podName, PodSpecView spec, String claim) {
        return claim.startsWith(podName + '-')
                && spec.volumes().stream()
                        .filter(VolumeView::isEphemeral)
                        .anyMatch(volume -> ephemeral(podName, volume.name()).equals(claim));
    }

    /** Whether a claim was created for this pod, and not for an earlier one of the same name or by a user. */
    public static boolean isOwned(ObjectHeader claim, String podUid) {
        return claim.owners().stream()
                .anyMatch(owner -> owner.controller() && owner.uid().equals(podUid));
    }

    /** Says that the claim of an ephemeral volume belongs to somebody else. */
    public static String notOwned(String namespace, String claim, String podName) {
        return "PVC " + namespace + "/" + claim + " was not created for pod " + namespace + "/" + podName
                + " (pod is not owner)";
    }
}
