package dev.troupe.apicommands.chaos;

import dev.troupe.apicommands.chaos.check.WorkloadName;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What a fault is aimed at. */
public sealed interface FaultTarget {
    /** For humans; empty for the cluster. */
    String text();

    /** The database or the disk. */
    record Cluster() implements FaultTarget {
        @Override
        public String text() {
            return "";
        }
    }

    /** @param role why it was chosen, as {@code the node of web-1}; empty if the scenario names it */
    record Node(String name, String role) implements FaultTarget {
        @Override
        public String text() {
            return name;
        }
    }

    /** A node that is chosen at random when the fault begins. */
    record AnyNode() implements FaultTarget {
        @Override
        public String text() {
            return "any node";
        }
    }

    /** The node on which a pod runs when the fault begins. */
    record NodeOf(Pods pod) implements FaultTarget {
        @Override
        public String text() {
            return "the node of " + pod.text();
        }
    }

    /** The control node that orders all writes when the fault begins. */
    record ActiveControlNode() implements FaultTarget {
        @Override
        public String text() {
            return "the active control node";
        }
    }

    /**
     * Some pods of a namespace.
     *
     * @param selector a label selector; empty for all pods
     * @param command prints the names of the pods; empty to choose them at random
     */
    record Pods(String namespace, String selector, int count, List<String> command) implements FaultTarget {
        public Pods {
            command = List.copyOf(command);
        }

        @Override
        public String text() {
            return count + " in " + namespace + (selector.isEmpty() ? "" : " with " + selector)
                    + (command.isEmpty() ? "" : " that " + command.getFirst() + " names");
        }

        /** The list of all that match the selector, in the API. */
        String path() {
            return "/api/v1/namespaces/" + URLEncoder.encode(namespace, StandardCharsets.UTF_8) + "/pods?labelSelector="
                    + URLEncoder.encode(selector, StandardCharsets.UTF_8);
        }
    }

    /** All pods of a workload, one after the other. */
    record Workload(WorkloadName name) implements FaultTarget {
        @Override
        public String text() {
            return name.argument() + " in " + name.namespace();
        }
    }
}
