package dev.troupe.admission;

import dev.troupe.api.ApiException;
import dev.troupe.api.Resources;
import dev.troupe.api.gates.NewerApi;
import dev.troupe.engine.UpgradeGate;
import dev.troupe.pki.NodeIdentity;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.WriteRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Refuses objects of kinds that some nodes do not know yet. The entity cannot do that, because it may be on such a node. Nodes may
 * always ask for certificates, since the pods that need them have passed the gate.
 */
final class NewerKinds implements AdmissionPlugin {
    private final ChangeFeed feed;
    private final UpgradeGate gate;

    NewerKinds(ChangeFeed feed) {
        this.feed = feed;
        this.gate = UpgradeGate.of(feed);
    }

    @Override
    public CompletionStage<Void> check(WriteRequest request) {
        String resource = request.key().resource();
        if (!NewerApi.isNewKind(resource) || !AdmissionChain.mayCreate(request, feed)) {
            return PASS;
        }
        boolean isByNode = request.options().caller().user().startsWith(NodeIdentity.USER_PREFIX);
        if (isByNode && resource.equals(Resources.POD_CERTIFICATE_REQUESTS)) {
            return PASS;
        }
        try {
            gate.checkCreation(request.key());
            return PASS;
        } catch (ApiException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }
}
