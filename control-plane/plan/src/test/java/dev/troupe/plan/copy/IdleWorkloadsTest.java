package dev.troupe.plan.copy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.engine.memory.MemoryFeed;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class IdleWorkloadsTest {
    private static final ResourceKey DEPLOYMENT = new ResourceKey(Resources.DEPLOYMENTS, "shop", "web");
    private static final ResourceKey SET = new ResourceKey(Resources.REPLICA_SETS, "shop", "web-1");
    private static final ResourceKey POD = new ResourceKey(Resources.PODS, "shop", "web-1-a");
    private static final String COMPLETE =
            "'spec':{'replicas':1},'status':{'observedGeneration':1,'replicas':1,'updatedReplicas':1,'availableReplicas':1}";
    private static final String READY = "'status':{'conditions':[{'type':'Ready','status':'True'}]}";

    private final MemoryFeed feed = new MemoryFeed();
    private final List<ResourceKey> started = new ArrayList<>();

    /** The uid of an object is its name. */
    private void put(ResourceKey key, String kind, String controller, String fields) {
        String owners = controller.isEmpty() ? "" : "{'uid':'" + controller + "','controller':true}";
        String text = """
                {'apiVersion':'v1','kind':'%s','metadata':{'name':'%s','uid':'%2$s','generation':1,'ownerReferences':[%s]},%s}""".formatted(kind, key.name(), owners, fields);
        feed.commit(key, StoredObject.of(key, (ObjectNode) Json.read(text.replace('\'', '"'))));
    }

    @BeforeEach
    void rollOut() {
        put(DEPLOYMENT, "Deployment", "", COMPLETE);
        put(SET, "ReplicaSet", "web", COMPLETE);
        put(POD, "Pod", "web-1", READY);
    }

    private IdleWorkloads copy() {
        return new IdleWorkloads(feed, _ -> false, workload -> started.add(workload.key()));
    }

    private List<ResourceKey> idle(IdleWorkloads workloads) {
        return List.of(DEPLOYMENT, SET).stream()
                .filter(key -> workloads.staysIdle(feed.find(key).orElseThrow()))
                .toList();
    }

    @Test
    void aControllerStartsAtTheFirstChangeOfADependent() {
        IdleWorkloads workloads = copy();
        put(new ResourceKey(Resources.PODS, "shop", "other"), "Pod", "another-set", READY);
        assertThat(idle(workloads)).containsExactly(DEPLOYMENT, SET);
        feed.commit(POD, null);
        assertThat(started).containsExactly(SET);
        put(SET, "ReplicaSet", "web", "'spec':{'replicas':1}");
        assertThat(started).containsExactly(SET, DEPLOYMENT);
        assertThat(idle(workloads)).isEmpty();
    }

    @Test
    void anOrphanStartsTheControllersOfItsNamespace() {
        copy();
        put(new ResourceKey(Resources.PODS, "elsewhere", "orphan"), "Pod", "", READY);
        assertThat(started).isEmpty();
        put(new ResourceKey(Resources.PODS, "shop", "orphan"), "Pod", "", READY);
        assertThat(started).containsExactlyInAnyOrder(DEPLOYMENT, SET);
        assertThat(idle(copy())).isEmpty();
    }

    @Test
    void anUnfinishedWorkloadIsHeldOnlyInTheChosenNamespaces() {
        put(POD, "Pod", "web-1", "'status':{}");
        assertThat(idle(new IdleWorkloads(feed, "other"::equals, _ -> {}))).isEmpty();

        IdleWorkloads holding = new IdleWorkloads(feed, "shop"::equals, workload -> started.add(workload.key()));
        put(POD, "Pod", "web-1", READY);

        assertThat(idle(holding)).containsExactly(DEPLOYMENT, SET);
        assertThat(started).isEmpty();
    }

    @Test
    void aWorkloadWhoseStatusIsBehindIsNotIdle() {
        put(POD, "Pod", "web-1", "'status':{}");
        assertThat(idle(copy())).isEmpty();
        feed.commit(POD, null);
        assertThat(idle(copy())).isEmpty();
        put(SET, "ReplicaSet", "web", "'spec':{'replicas':0},'status':{'observedGeneration':1}");
        assertThat(idle(copy())).containsExactly(SET);
    }
}
