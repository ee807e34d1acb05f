package dev.troupe.controller;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks a {@link ReconcileLoop} or an {@link InformerBehavior} in this JVM whether it does its work.
 *
 * @param answer receives the reason why it does not yet, or nothing; called by the actor
 */
public record HealthQuery(Consumer<Optional<String>> answer) implements ReconcileLoop.Message {
    static final Optional<String> LOADING = Optional.of("it has not received all objects yet");
}
