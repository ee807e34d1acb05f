package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.history.KeptObjects;
import dev.troupe.protocol.history.KeptItem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
                print(listing.head().deepCopy(), listing.lines());
            } else if (listing.lines().isEmpty()) {
                System.err.printf(
                        "Nothing is kept. troupe.keep-deleted.secrets is %d s, troupe.keep-deleted.volumes %d s.%n",
                        listing.times().secretsSeconds(), listing.times().volumesSeconds());
            } else {
                System.out.printf(FORMAT, "NAMESPACE", "NAME", "DELETED", "KEPT UNTIL", "DETAILS");
                listing.lines().forEach(line -> System.out.print(row(line.item())));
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

    private static void print(ObjectNode document, List<KeptObjects.Line> lines) {
        document.putArray("items")
                .addAll(lines.stream().map(KeptObjects.Line::json).toList());
        System.out.println(document.toPrettyString());
    }

    private static String name(KeptItem item) {
        String kind = item instanceof KeptItem.Claim ? "pvc" : item.kind().toLowerCase(Locale.ROOT);
        return kind + '/' + item.name();
    }

    static String row(KeptItem item) {
        return FORMAT.formatted(item.namespace(), name(item), item.deletedAt(), item.until(), details(item));
    }

    private static String details(KeptItem item) {
        return switch (item) {
            case KeptItem.Secret secret -> secret.deletedBy().isEmpty() ? "" : "deleted by " + secret.deletedBy();
            case KeptItem.Claim claim -> claim.capacity() + " on " + place(claim) + ", uid " + claim.uid();
            case KeptItem.Unknown _ -> "this version of Troupe does not know the kind";
        };
    }

    private static String place(KeptItem.Claim claim) {
        if (claim.node().isEmpty()) {
            return "a deleted node";
        }
        return claim.nodeReady() ? claim.node() : claim.node() + " (not ready)";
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
            List<KeptObjects.Line> erased = new ArrayList<>();
            ClusterOptions selected = cluster.after(options.cluster);
            String namespace = selected.namespace(options.namespace);
            try (KeptObjects kept = new KeptObjects(selected.credentials())) {
                KeptObjects.Listing listing = kept.list(allSecrets ? "" : namespace);
                names.stream().distinct().forEach(name -> erased.addAll(KeptObjects.named(listing, namespace, name)));
                if (allSecrets) {
                    kept.eraseAllSecrets();
                    listing.lines().stream()
                            .filter(line -> line.item() instanceof KeptItem.Secret)
                            .forEach(erased::add);
                }
                for (KeptObjects.Line line : erased) {
                    if (!allSecrets) {
                        kept.erase(line.item());
                    }
                    if (!json) {
                        System.out.println(told(line.item()));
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

        private static String told(KeptItem item) {
            String what = name(item) + " in " + item.namespace();
            return item instanceof KeptItem.Secret
                    ? what + ": each control node erases it now, or when it is back"
                    : what + ": its node deletes the content within 30 s, or when it is back";
        }
    }
}
