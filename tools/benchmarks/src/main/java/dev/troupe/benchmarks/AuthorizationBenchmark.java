package dev.troupe.benchmarks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.rbac.AccessAttributes;
import dev.troupe.rbac.DefaultRoles;
import dev.troupe.rbac.RbacIndex;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the decision whether a user's roles allow a request, without server and network. */
@Command(name = "authorization", description = "Decisions by roles with many bindings, compared with 100.")
final class AuthorizationBenchmark implements Callable<Integer> {
    private static final int FEW = 100;
    private static final int NAMESPACES = 100;
    private static final int ROUNDS = 9;
    private static final int CHANGES = 1000;
    private static final double NANOS_PER_MICRO = 1e3;
    private static final List<String> ROLES = List.of("view", "edit", "admin");
    private static final AccessAttributes READ = AccessAttributes.resource("get", "", "pods", "", "web");
    private static final AccessAttributes FORBIDDEN = AccessAttributes.resource("delete", "", "nodes", "", "node-1");

    @Option(names = "--bindings", defaultValue = "10000", description = "The number of role bindings.")
    private int bindings;

    @Option(names = "-n", defaultValue = "200000", description = "The number of decisions in each round.")
    private int decisions;

    @Override
    public Integer call() throws Exception {
        FixedFeed feed = feed(bindings);
        RbacIndex many = new RbacIndex(feed);
        RbacIndex few = new RbacIndex(feed(FEW));
        decide(many, bindings); // the first decisions run before the JVM has compiled the code
        decide(few, FEW);
        PairedMeasurement measured =
                PairedMeasurement.inTurns(ROUNDS, () -> decide(many, bindings), () -> decide(few, FEW));
        System.out.println("authorization bindings=" + bindings + " peer=" + FEW + ' ' + measured.line("us")
                + String.format(Locale.ROOT, " change.us=%.2f", follow(feed, many)));
        return 0;
    }

    private static FixedFeed feed(int bindings) {
        FixedFeed feed = new FixedFeed();
        DefaultRoles.all().forEach((key, object) -> feed.add(StoredObject.of(key, object)));
        for (int i = 0; i < bindings; i++) {
            feed.add(binding(i, ROLES.get(i % ROLES.size())));
        }
        return feed;
    }

    private static StoredObject binding(int number, String role) {
        String name = "user-" + number;
        String namespace = namespace(number);
        ObjectNode binding =
                Json.object().put("apiVersion", "rbac.authorization.k8s.io/v1").put("kind", "RoleBinding");
        binding.putObject("metadata").put("name", name).put("namespace", namespace);
        binding.putObject("roleRef").put("kind", "ClusterRole").put("name", role);
        binding.putArray("subjects").addObject().put("kind", "User").put("name", name);
        return StoredObject.of(new ResourceKey(Resources.ROLE_BINDINGS, namespace, name), binding);
    }

    private static String namespace(int number) {
        return "team-" + number % NAMESPACES;
    }

    private static UserInfo user(int number) {
        return new UserInfo("user-" + number, List.of("developers", "system:authenticated"));
    }

    /** Returns the microseconds of one decision; every second request is refused, for which all rules are read. */
    private double decide(RbacIndex index, int users) {
        UserInfo[] callers = new UserInfo[users];
        for (int i = 0; i < users; i++) {
            callers[i] = user(i);
        }
        int allowed = 0;
        long begin = System.nanoTime();
        for (int i = 0; i < decisions; i++) {
            int user = i / 2 % users;
            AccessAttributes request = i % 2 == 0 ? READ : FORBIDDEN;
            if (index.allowedBy(callers[user], namespace(user), request).isPresent()) {
                allowed++;
            }
        }
        double micros = (System.nanoTime() - begin) / NANOS_PER_MICRO / decisions;
        if (allowed != (decisions + 1) / 2) {
            throw new IllegalStateException("wrong decisions: " + allowed + " of " + decisions + " were allowed");
        }
        return micros;
    }

    /** Returns the microseconds from the delivery of a changed binding until decisions follow it. */
    private static double follow(FixedFeed feed, RbacIndex index) {
        long begin = System.nanoTime();
        for (int i = 0; i < CHANGES; i++) {
            boolean granted = i % 2 == 1;
            feed.deliver(
                    new Change(granted ? Change.Type.ADDED : Change.Type.DELETED, binding(0, ROLES.getFirst()), null));
            if (index.allowedBy(user(0), namespace(0), READ).isPresent() != granted) {
                throw new IllegalStateException("a decision does not follow the changed binding");
            }
        }
        return (System.nanoTime() - begin) / NANOS_PER_MICRO / CHANGES;
    }
}
