package dev.troupe.apicommands.volume;

import dev.troupe.api.view.PodView;
import dev.troupe.protocol.volume.TransferPod;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.UUID;

/**
 * {@code troupe volume export}: writes the files of a claim as a tar archive.
 *
 * @param user the id of the user and group as which tar runs
 */
public record ArchiveExport(TransferClaim claim, long user) {

    public void run(OutputStream archive) throws IOException, InterruptedException {
        if (VolumeClient.volumeName(claim.read()).isEmpty()) {
            throw new IllegalStateException(claim + " has no volume yet");
        }
        // The pod of the last transfer may still hold what a quota has left.
        claim.await(
                TransferClaim.POD_TIMEOUT,
                () -> claim.users().stream()
                        .filter(pod -> pod.metadata().isTerminating() && TransferPod.is(pod.spec()))
                        .findFirst()
                        .map(pod -> "pod " + pod.metadata().name() + " has not stopped"));
        Optional<PodView> writer = claim.users().stream()
                .filter(pod -> !pod.metadata().isTerminating())
                .findFirst();
        writer.ifPresent(pod -> claim.say(
                "Warning: pod " + pod.metadata().name() + " uses the claim, so the files may not be consistent."));
        String node = writer.map(pod -> pod.spec().nodeName()).orElse("");
        String pod = TransferPod.EXPORT + '-' + UUID.randomUUID();
        var spec = new TransferContainer.Spec(pod, TransferPod.EXPORT, node, user, TransferPod.newDirectory());
        try (TransferContainer container = TransferContainer.start(claim, spec)) {
            container.inspect();
            container.pack(archive);
            claim.say("Exported " + container.transferred() + " from " + claim + '.');
        }
    }
}
