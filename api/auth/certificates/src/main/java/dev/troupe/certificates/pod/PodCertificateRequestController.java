package dev.troupe.certificates.pod;

import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.protocol.controller.Controller;
import org.apache.pekko.actor.typed.Behavior;

/** Starts a {@link PodCertificateReconciler} beside each PodCertificateRequest. */
public record PodCertificateRequestController(PodSigner signer) implements Controller {

    @Override
    public Behavior<SelfChanged> start(ResourceKey key, Context context) {
        return ReconcileLoop.forObject(key, context, new PodCertificateReconciler(context, signer));
    }
}
