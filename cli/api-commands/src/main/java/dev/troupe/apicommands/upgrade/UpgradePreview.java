package dev.troupe.apicommands.upgrade;

import dev.troupe.apicommands.upgrade.UpgradeFacts.Node;
import dev.troupe.protocol.journal.SchemaState;
import dev.troupe.protocol.node.OldestRelease;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Says what an upgrade to the installed version would do. */
public final class UpgradePreview {
    private static final int MAX_PODS = 5;

    private final UpgradeFacts facts;
    private final List<Node> order;
    private final List<String> lines = new ArrayList<>();
    private int steps;

    private UpgradePreview(UpgradeFacts facts) {
        this.facts = facts;
        // Control nodes migrate the database, and workers need one that serves the API.
        this.order = facts.nodes().stream()
                .sorted(Comparator.comparing(Node::isControl).reversed())
                .toList();
    }

    /** The plan, a line each. */
    public static List<String> lines(UpgradeFacts facts) {
        UpgradePreview plan = new UpgradePreview(facts);
        plan.versions();
        if (plan.isFinished()) {
            plan.lines.add("");
            plan.lines.add(
                    "The upgrade to a newer version is finished, so the installed version cannot start with this"
                            + " database: install the newer version again, or restore a backup that the older one has written.");
        } else if (plan.isDone()) {
            plan.lines.add("");
            plan.lines.add("Nothing to do: every node runs the installed version.");
        } else {
            plan.steps();
            plan.clients();
            plan.lines.add("");
            plan.lines.add("Going back: " + plan.wayBack());
        }
        return List.copyOf(plan.lines);
    }

    /** The names of the nodes that run another version. */
    public static List<String> othersThanInstalled(UpgradeFacts facts) {
        UpgradePreview plan = new UpgradePreview(facts);
        return plan.order.stream()
                .filter(node -> !plan.isCurrent(node))
                .map(Node::name)
                .toList();
    }

    /** Whether the installed version is older than the one to which the upgrade is finished. */
    private boolean isFinished() {
        return facts.schema()
                .filter(schema -> schema.finished() > schema.newest())
                .isPresent();
    }

    private boolean isDone() {
        return order.stream().allMatch(this::isCurrent) && !isMigrated();
    }

    private boolean isCurrent(Node node) {
        return node.version().equals(facts.installed()) && !node.isOtherBuild();
    }

    private boolean isMigrated() {
        return facts.schema().filter(schema -> !schema.pending().isEmpty()).isPresent();
    }

    private void versions() {
        lines.add("installed: Troupe " + facts.installed());
        for (Node node : order) {
            String version = node.version().isEmpty() ? "a version before it was reported" : node.version();
            lines.add(node.name() + " (" + (node.isControl() ? "control" : "worker") + "): " + version
                    + (isCurrent(node) || !node.version().equals(facts.installed()) ? "" : ", another build"));
        }
        lines.add(
                "database: " + facts.schema().map(UpgradePreview::text).orElse("its schema cannot be read from here"));
    }

    private static String text(SchemaState schema) {
        return "schema " + schema.stored()
                + (schema.pending().isEmpty()
                        ? schema.stored() > schema.newest()
                                ? ", the installed version knows " + schema.newest()
                                : ", stays"
                        : ", would be migrated to " + schema.newest() + " (" + String.join(", ", schema.pending())
                                + ")");
    }

    /** Nodes of two versions work together if neither is too old, and both can use the database. */
    private boolean isRolling() {
        return canShareDatabase() && facts.retiredNodes().isEmpty();
    }

    private boolean canShareDatabase() {
        return facts.schema().isEmpty()
                || facts.schema()
                        .filter(schema -> schema.stored() >= schema.oldestBeside())
                        .isPresent();
    }

    private void steps() {
        String names = String.join(", ", order.stream().map(Node::name).toList());
        lines.add("");
        if (!facts.retiredNodes().isEmpty()) {
            lines.add(
                    "These nodes run " + OldestRelease.OLDER + ": " + String.join(", ", facts.retiredNodes()) + ". "
                            + OldestRelease.WAY
                            + ". These steps stop all nodes. First read \"From an older release\" in the manual's page on upgrades.");
            lines.add("");
        }
        lines.add("Steps:");
        step(
                facts.isLocal()
                        ? "troupe backup FILE"
                        : "On a control node, with the program that prints this plan: troupe backup FILE");
        if (isRolling()) {
            step((facts.isLocal()
                            ? "troupe node stop NAME, then troupe node start NAME"
                            : "Install the new version and run systemctl restart troupe")
                    + ", one node after the other: " + names + ". Wait until each is Ready");
            if (facts.isLocal() && order.size() > 1) {
                lines.add(
                        "  An embedded database that the nodes share keeps its version of PostgreSQL until troupe down"
                                + " and troupe up, which end all pods.");
            }
        } else if (facts.isLocal()) {
            step("troupe down");
            step("troupe up, which starts " + names);
        } else {
            step("On every machine: systemctl stop troupe");
            step("Install the new version and run systemctl start troupe, one machine after the other: " + names);
        }
        step("Once you do not want to go back: troupe upgrade finish");
    }

    private void step(String text) {
        lines.add("  " + ++steps + ". " + text);
    }

    private void clients() {
        lines.add("");
        lines.add("What clients notice:");
        if (!isRolling()) {
            lines.add(
                    "  The API does not answer from the stop until the first control node runs again. Watches resume then.");
        } else if (order.stream().filter(Node::isControl).count() > 1) {
            lines.add("  The API answers all the time. Watches through a node that stops resume at another one.");
        } else {
            lines.add("  The API does not answer while the only control node restarts. Watches resume then.");
        }
        if (facts.isLocal() && !isRolling()) {
            lines.add("  All pods end with troupe down, and start again with troupe up.");
            return;
        }
        lines.add("  Containers keep running. Until its node runs again, a pod has no logs and exec.");
        lines.add("  Its DNS queries are answered meanwhile.");
        if (!facts.retiredNodes().isEmpty()) {
            lines.add("  A node with " + OldestRelease.OLDER + " may serve no Ingresses meanwhile.");
        }
        namePods(
                "Exclusive pods stop and start again if a restart takes longer than troupe.lease.restart-grace",
                facts.exclusivePods());
    }

    private void namePods(String what, List<String> pods) {
        if (!pods.isEmpty()) {
            lines.add("  " + what + ": " + String.join(", ", pods.subList(0, Math.min(MAX_PODS, pods.size())))
                    + (pods.size() > MAX_PODS ? " and " + (pods.size() - MAX_PODS) + " more" : ""));
        }
    }

    private String wayBack() {
        if (!facts.retiredNodes().isEmpty()) {
            return "only with a backup that the old version has written. What is written after the upgrade is lost then";
        }
        if (facts.schema().isEmpty()) {
            return "run this command on a control node, to see whether the database would be migrated";
        }
        if (canShareDatabase()) {
            return "possible with the same steps, until you run troupe upgrade finish";
        }
        return "only with the backup of step 1, because the database is migrated. What is written after the upgrade is lost then";
    }
}
