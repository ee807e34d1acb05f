package dev.troupe.resource.rbac;

import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.rbac.RbacIndex;
import org.jspecify.annotations.Nullable;

/** ClusterTrustBundles: writing one that names a signer requires the permission to {@code attest} for it. */
public final class TrustBundleStrategy implements ResourceStrategy {
    private final SignerRights rights;

    public TrustBundleStrategy(RbacIndex roles) {
        this.rights = new SignerRights(roles);
    }

    @Override
    public void authorize(UserInfo caller, @Nullable StoredObject before, StoredObject next) {
        String signer = Json.text(next.view().path("spec"), "signerName");
        if (signer.isEmpty() || (before != null && hasSameContent(before, next))) {
            return;
        }
        if (!rights.allow(caller, "attest", signer)) {
            throw ApiException.forbidden(next.key(), "user not permitted to attest for signerName \"" + signer + '"');
        }
    }

    /** The garbage collector must be able to change owners and finalizers. Labels count, because pods select by them. */
    private static boolean hasSameContent(StoredObject before, StoredObject next) {
        return before.view().path("spec").equals(next.view().path("spec"))
                && before.metadata().labels().equals(next.metadata().labels())
                && before.metadata().annotations().equals(next.metadata().annotations());
    }
}
