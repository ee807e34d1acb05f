package dev.troupe.jvmclients;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.ClusterSingletonSettings;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.cluster.typed.Subscribe;
import org.apache.pekko.coordination.lease.LeaseUsageSettings;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;
import org.apache.pekko.management.javadsl.PekkoManagement;
import scala.jdk.javaapi.DurationConverters;

/**
 * A member of a Pekko cluster, for a pod. It finds the other members through the API, and prints each that comes up. Two
 * singletons run only while they hold a lease: one of Pekko's custom resource, and one of coordination.k8s.io.
 */
public final class PekkoMember {
    private PekkoMember() {}

    public static void main(String[] arguments) {
        ActorSystem<?> system = ActorSystem.create(printMembers(), "members", ConfigFactory.load("pekko-member"));
        PekkoManagement.get(system).start();
        ClusterBootstrap.get(system).start();
        startSingleton(system, "custom", "pekko.coordination.lease.kubernetes");
        startSingleton(system, "native", "native-lease");
    }

    private static Behavior<ClusterEvent.MemberUp> printMembers() {
        return Behaviors.setup(context -> {
            Cluster.get(context.getSystem())
                    .subscriptions()
                    .tell(Subscribe.create(context.getSelf(), ClusterEvent.MemberUp.class));
            return Behaviors.receiveMessage(up -> {
                System.out.println("is up: " + up.member().address());
                return Behaviors.same();
            });
        });
    }

    /** @param lease the path of the lease's settings */
    private static void startSingleton(ActorSystem<?> system, String name, String lease) {
        Behavior<String> singleton = Behaviors.setup(context -> {
            System.out.println("holds the " + name + " lease");
            return Behaviors.empty();
        });
        ClusterSingletonSettings settings = ClusterSingletonSettings.create(system)
                .withLeaseSettings(new LeaseUsageSettings(lease, DurationConverters.toScala(Duration.ofSeconds(1))));
        ClusterSingleton.get(system).init(SingletonActor.of(singleton, name).withSettings(settings));
    }
}
