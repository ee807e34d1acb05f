package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.history.KeptObjects;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ScopeType;

/** {@code troupe kept}. */
@Command(
        name = "kept",
        description = "Lists the deleted Secrets and volumes whose content is still kept, and erases it.",
        mixinStandardHelpOptions = true,
        subcommands = KeptCommand.Erase.class)
public final class KeptCommand implements Callable<Integer> {
    private static final String FORMAT = "%-16s  %-28s  %-20s  %-20s  %s%n";

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "The namespace (default: all; for erase, that of the context).")
    private String namespace = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            description = "text or json (default: text).")
    private String output = "text";

    @Override
    public Integer call() throws IOException {
        boolean json = isJson();
        try (KeptObjects kept = new KeptObjects(cluster.credentials())) {
            KeptObjects.Listing listing = kept.list(namespace);
            if (json) {
                print(listing.times().deepCopy(), listing.items());
            } else if (listing.items().isEmpty()) {
                System.err.printf(
                        "Nothing is kept. troupe.keep-deleted.secrets is %d s, troupe.keep-deleted.volumes %d s.%n",
                        listing.times().path("secretsSeconds").asLong(),
                        listing.times().path("volumesSeconds").asLong());
            } else {
                System.out.printf(FORMAT, "NAMESPACE", "NAME", "DELETED", "KEPT UNTIL", "DETAILS");
                listing.items().forEach(KeptCommand::printRow);
            }
        }
        return 0;
    }

    private boolean isJson() {
        if (!output.equals("json") && !output.equals("text")) {
            throw new IllegalArgumentException("--output must be text or json, not " + output);
        }
        return output.equals("json");
    }

    private static void print(ObjectNode document, List<JsonNode> items) {
        document.putArray("items").addAll(items);
        System.out.println(document.toPrettyString());
    }

    private static boolean isSecret(JsonNode item) {
        return Json.text(item, "kind").equals(KeptObjects.SECRET);
    }

    private static String name(JsonNode item) {
        return (isSecret(item) ? "secret/" : "pvc/") + Json.text(item, "name");
    }

    private static void printRow(JsonNode item) {
        System.out.printf(
                FORMAT,
                Json.text(item, "namespace"),
                name(item),
                Json.text(item, "deletedAt"),
                Json.text(item, "until"),
                details(item));
    }

    private static String details(JsonNode item) {
        if (isSecret(item)) {
            String by = Json.text(item, "deletedBy");
            return by.isEmpty() ? "" : "deleted by " + by;
        }
        String node = Json.text(item, "node");
        String place = node.isEmpty()
                ? "a deleted node"
                : node + (item.path("nodeReady").asBoolean() ? "" : " (not ready)");
        return Json.text(item, "capacity") + " on " + place + ", uid " + Json.text(item, "uid");
    }

    /** {@code troupe kept erase}. */
    @Command(
            name = "erase",
            description = "Permanently erases kept content before its time is over.",
            mixinStandardHelpOptions = true)
    static final class Erase implements Callable<Integer> {
        @ParentCommand
        private @Nullable KeptCommand parent;

        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Option(names = "--all-secrets", description = "All deleted Secrets of all namespaces.")
        private boolean allSecrets;

        @Parameters(paramLabel = "KIND/NAME", arity = "0..*", description = "secret/NAME or pvc/NAME.")
        private List<String> names = List.of();

        @Override
        public Integer call() throws IOException {
            KeptCommand options = parent == null ? new KeptCommand() : parent;
            boolean json = options.isJson();
            if (allSecrets ? !names.isEmpty() || !options.namespace.isEmpty() : names.isEmpty()) {
                throw new IllegalArgumentException(
                        "name what to erase: secret/NAME or pvc/NAME with -n, or --all-secrets without both");
            }
            List<JsonNode> erased = new ArrayList<>();
            ClusterOptions selected = cluster.after(options.cluster);
            String namespace = selected.namespace(options.namespace);
            try (KeptObjects kept = new KeptObjects(selected.credentials())) {
                KeptObjects.Listing listing = kept.list(allSecrets ? "" : namespace);
                names.stream().distinct().forEach(name -> erased.addAll(KeptObjects.named(listing, namespace, name)));
                if (allSecrets) {
                    kept.eraseAllSecrets();
                    listing.items().stream().filter(KeptCommand::isSecret).forEach(erased::add);
                }
                for (JsonNode item : erased) {
                    if (!allSecrets) {
                        kept.erase(item);
                    }
                    if (!json) {
                        System.out.println(told(item));
                    }
                }
            }
            if (json) {
                print(Json.object(), erased);
            } else if (erased.isEmpty()) {
                System.err.println("No deleted Secret is kept.");
            }
            return 0;
        }

        private static String told(JsonNode item) {
            String what = name(item) + " in " + Json.text(item, "namespace");
            return isSecret(item)
                    ? what + ": each control node erases it now, or when it is back"
                    : what + ": its node deletes the content within 30 s, or when it is back";
        }
    }
}
