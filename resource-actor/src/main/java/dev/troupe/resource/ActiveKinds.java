package dev.troupe.resource;

import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.engine.CustomStrategy;
import dev.troupe.engine.ObjectEngine;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.protocol.controller.Controller;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The engines and controllers of all kinds. Those of a custom kind follow its definition. */
final class ActiveKinds {
    private final Kinds kinds;
    private final Map<String, ResourceStrategy> rules;
    private final Map<String, Controller> controllers;
    private final Supplier<Controller.Context> controllerContext;
    private final Map<String, ActiveKind> created = new ConcurrentHashMap<>();

    ActiveKinds(
            Kinds kinds,
            Map<String, ResourceStrategy> rules,
            Map<String, Controller> controllers,
            Supplier<Controller.Context> controllerContext) {
        this.kinds = kinds;
        this.rules = rules;
        this.controllers = controllers;
        this.controllerContext = controllerContext;
    }

    /** The kind of that name as it is now; null if there is none. */
    @Nullable
    ActiveKind find(String resource) {
        KindDefinition definition = kinds.find(resource);
        if (definition == null) {
            created.remove(resource);
            return null;
        }
        ActiveKind known = created.get(resource);
        if (known != null && known.definition() == definition) {
            return known;
        }
        ActiveKind next = create(resource, definition);
        created.keySet().removeIf(other -> kinds.find(other) == null);
        created.put(resource, next);
        return next;
    }

    private ActiveKind create(String resource, KindDefinition definition) {
        ResourceStrategy strategy = definition.isCustom()
                ? new CustomStrategy(definition)
                : rules.getOrDefault(resource, ResourceStrategy.PASSIVE);
        ObjectEngine engine =
                new ObjectEngine(definition, strategy, () -> UUID.randomUUID().toString());
        return new ActiveKind(definition, engine, controllers.get(resource), controllerContext);
    }
}
