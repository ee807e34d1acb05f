package dev.troupe.node.port;

import java.util.List;
import java.util.Optional;

/** Whether the runtime can run containers, whether it can connect pods to the network, and its optional features. */
public record RuntimeStatus(Condition runtime, Condition network, Features features) {

    /** A runtime without optional features. */
    public RuntimeStatus(Condition runtime, Condition network) {
        this(runtime, network, new Features(false, false));
    }

    /**
     * @param recursiveReadOnly whether it can make the mounts below a read-only mount read-only too
     * @param strictGroups whether it can exclude the groups that an image gives its user
     * @param handlers the runtime's handlers, or an empty list if it is too old to report them
     */
    public record Features(boolean recursiveReadOnly, boolean strictGroups, List<Handler> handlers) {

        public Features {
            handlers = List.copyOf(handlers);
        }

        /** Creates the features of a runtime that reports no handlers. */
        public Features(boolean recursiveReadOnly, boolean strictGroups) {
            this(recursiveReadOnly, strictGroups, List.of());
        }

        /**
         * Returns the handler that a RuntimeClass names, if the runtime has it. An empty name means the default one.
         */
        public Optional<Handler> handler(String name) {
            return handlers.stream()
                    .filter(handler -> handler.name().equals(name))
                    .findFirst();
        }
    }

    /**
     * One way in which the runtime can run pods.
     *
     * @param name the handler's name, or empty for the default one, which the runtime usually reports under its name
     *     too
     */
    public record Handler(String name, boolean recursiveReadOnly, boolean userNamespaces) {}

    /**
     * @param reason one CamelCase word; empty when ready
     * @param message an explanation for people; empty when ready
     */
    public record Condition(boolean ready, String reason, String message) {}

    public boolean ready() {
        return runtime.ready() && network.ready();
    }
}
