package dev.troupe.controllermanager;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.history.JournalRows;
import dev.troupe.protocol.metrics.RequestCounts;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.workload.guard.GuardPorts;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Gives the rollout guard the journal, the other nodes and the authorizer of a real control node. */
record NodeGuardPorts(SingletonTable.NodeParts node) implements GuardPorts {
    @Override
    public <T> CompletionStage<T> lookUp(Function<JournalRows, T> reader) {
        return CompletableFuture.supplyAsync(() -> node.history().lookUp(reader), Thread::startVirtualThread);
    }

    @Override
    public CompletionStage<Map<String, Map<String, RequestCounts>>> requests(String namespace, Set<String> nodes) {
        return node.metrics().thenCompose(metrics -> metrics.requests(namespace, nodes));
    }

    @Override
    public boolean allows(UserInfo user, String verb, ResourceKey object) {
        return node.authorizer().permitsAll(user)
                || node.authorizer().rolesAllow(user, verb, object.resource(), object.namespace(), object.name());
    }
}
