package dev.troupe.simulator.cluster;

import dev.troupe.admission.dynamic.HookTable;
import dev.troupe.api.ResourceKey;
import dev.troupe.plan.copy.CopyControlPlane;
import dev.troupe.plan.copy.CopyParts;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.resource.quota.QuotaCharges;
import dev.troupe.resource.quota.QuotaClient;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A control node's view, and its way through admission to the entities. */
record ControlNode(String name, View view, Link link, ObjectClient admitted) {
    static ControlNode of(String name, World world, Journal journal, Supplier<QuotaCharges> quotas) {
        CopyParts parts = journal.parts();
        View view = journal.view(name);
        Link link = new Link(world, name, journal);
        ObjectClient charged = new ObjectClient() {
            @Override
            public CompletionStage<StoredObject> get(ResourceKey key) {
                return link.get(key);
            }

            @Override
            public CompletionStage<WriteResponse> write(WriteRequest request) {
                return new QuotaClient(link, view, parts.kinds(), quotas.get()).write(request);
            }
        };
        HookTable hooks = parts.hooks().of(link, view, parts.kinds());
        return new ControlNode(
                name,
                view,
                link,
                journal.authorized(
                        CopyControlPlane.admitted(charged, view, parts.kinds(), parts.config(), hooks, world)));
    }
}
