package dev.troupe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import dev.troupe.workload.deployment.DeploymentController;
import java.time.InstantSource;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A deletion with {@code --cascade=orphan} that the feed shows before the owner's entity has told its controller. */
class OrphaningTest {
    private final InstantSource clock = InstantSource.system();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOwnerDoesNotTakeItsOrphanBack(boolean ownerIsGone) {
        StoredObject owner = cluster.create(Builders.deployment("default", "web"));
        var controller = BehaviorTestKit.create(new DeploymentController()
                .start(owner.key(), new Controller.Context(cluster, cluster, new RecordedEvents(), clock)));
        controller.run(new Controller.SelfChanged(owner));
        settle(controller);
        StoredObject set = cluster.committed("replicasets.apps").getFirst();
        assertThat(set.header().controllerUid()).isEqualTo(owner.header().uid());

        cluster.edit(owner.key(), tree -> tree.withArray("/metadata/finalizers").add("orphan"));
        cluster.delete(owner.key());
        StoredObject orphan =
                cluster.edit(set.key(), tree -> Json.child(tree, "metadata").remove("ownerReferences"));
        if (ownerIsGone) {
            cluster.erase(owner.key());
        }
        settle(controller);

        assertThat(cluster.existing(orphan.key()).header().owners()).isEmpty();
    }

    private static void settle(BehaviorTestKit<?> controller) {
        while (controller.selfInbox().hasMessages()) {
            controller.runOne();
        }
    }
}
