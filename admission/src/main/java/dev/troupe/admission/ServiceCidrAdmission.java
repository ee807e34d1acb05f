package dev.troupe.admission;

import dev.troupe.api.ApiException;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.WriteRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Keeps the original range of Service addresses: no ServiceCIDR can be added or deleted. */
final class ServiceCidrAdmission implements AdmissionPlugin {
    private final ChangeFeed feed;

    ServiceCidrAdmission(ChangeFeed feed) {
        this.feed = feed;
    }

    @Override
    public CompletionStage<Void> check(WriteRequest request) {
        if (!request.key().resource().equals(Resources.SERVICE_CIDRS)) {
            return PASS;
        }
        if (request instanceof WriteRequest.Delete) {
            return refused(request, "the ServiceCIDR of the cluster cannot be deleted");
        }
        boolean makes = AdmissionChain.mayCreate(request, feed)
                && feed.find(request.key()).isEmpty();
        return makes ? refused(request, "the cluster does not support additional ServiceCIDRs") : PASS;
    }

    private static CompletionStage<Void> refused(WriteRequest request, String why) {
        return CompletableFuture.failedFuture(ApiException.forbidden(request.key(), why));
    }
}
