package dev.troupe.resource;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.engine.Allocator;
import dev.troupe.engine.ObjectEngine;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.WriteRequest;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * The engine and the controller of a kind.
 *
 * @param controller null for passive kinds
 * @param controllerContext the dependencies of controllers, requested when the first one starts
 */
record ActiveKind(
        KindDefinition definition,
        ObjectEngine engine,
        @Nullable Controller controller,
        Supplier<Controller.Context> controllerContext) {

    /** Whether a message is a create that ends at once with a write or a refusal, and affects nothing but the journal. */
    boolean isPlainCreate(ObjectCommand message) {
        return message instanceof ObjectCommand.Write write
                && write.request() instanceof WriteRequest.Create create
                && !create.options().dryRun()
                && !engine.isSlow()
                && engine.allocator() == Allocator.NONE
                && !WriteSize.isLarge(create);
    }

    /** Whether most objects are never changed or read by name, so that their entities need not wait for more. */
    boolean isWrittenOnce() {
        return definition.resource().equals(Resources.EVENTS);
    }

    /** Starts the controller as a child of the entity; null if the kind has none. */
    @Nullable
    ActorRef<Controller.SelfChanged> startController(ActorContext<?> entity, ResourceKey key) {
        if (controller == null) {
            return null;
        }
        return entity.spawnAnonymous(Behaviors.supervise(controller.start(key, controllerContext.get()))
                .onFailure(SupervisorStrategy.resume()));
    }
}
