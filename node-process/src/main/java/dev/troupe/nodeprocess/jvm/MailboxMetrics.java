package dev.troupe.nodeprocess.jvm;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * How many messages wait in the mailboxes of the actors that everything depends on. Each response with metrics counts
 * them, so messages themselves cost no more than before.
 *
 * <p>This uses the references of Pekko's actors, which are not part of its public API.
 */
public final class MailboxMetrics {
    /** A process has one actor system; in tests, the latest counts. */
    private static final AtomicReference<@Nullable ExtendedActorSystem> SYSTEM = new AtomicReference<>();

    /** Actors whose messages are counted together. */
    private enum Group {
        /** The entities of this node, and the shards that pass messages on to them. */
        ENTITIES("entities", 3, "sharding"),
        /** Runs on one node only. */
        SCHEDULER("scheduler", 0, "singletonManagerscheduler", "scheduler"),
        /** With the workers of its pods. */
        NODE_AGENT("node-agent", 2, "node-agent");

        private final String label;
        private final int levels;
        private final String[] path;

        /**
         * @param levels how many levels of children belong to the group
         * @param path of the actor below Pekko's guardian of system actors
         */
        Group(String label, int levels, String... path) {
            this.label = label;
            this.levels = levels;
            this.path = path;
        }

        /** Null if this node does not run the actor. */
        private @Nullable ActorRefWithCell find(ExtendedActorSystem system) {
            ActorRef found = system.systemGuardian();
            for (String name : path) {
                if (!(found instanceof ActorRefWithCell parent)) {
                    return null;
                }
                found = parent.getSingleChild(name);
            }
            return found instanceof ActorRefWithCell actor ? actor : null;
        }
    }

    static {
        GaugeWithCallback.builder()
                .name("troupe_mailbox_messages")
                .help("Messages that wait in the mailboxes of these actors of the node.")
                .labelNames("actors")
                .callback(gauge -> {
                    ExtendedActorSystem system = SYSTEM.get();
                    for (Group group : Group.values()) {
                        ActorRefWithCell first = system == null ? null : group.find(system);
                        if (first != null) {
                            gauge.call(waiting(first, group.levels), group.label);
                        }
                    }
                })
                .register();
    }

    private MailboxMetrics() {}

    /** Counts the messages of this system's actors from now on. */
    public static void follow(ActorSystem<?> system) {
        SYSTEM.set((ExtendedActorSystem) Adapter.toClassic(system));
    }

    private static int waiting(ActorRefWithCell actor, int levels) {
        int messages = actor.underlying().numberOfMessages();
        if (levels > 0) {
            for (ActorRef child : CollectionConverters.asJava(actor.children())) {
                if (child instanceof ActorRefWithCell local) {
                    messages += waiting(local, levels - 1);
                }
            }
        }
        return messages;
    }
}
