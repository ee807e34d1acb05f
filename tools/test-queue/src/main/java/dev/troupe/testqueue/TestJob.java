package dev.troupe.testqueue;

import static java.util.stream.Collectors.groupingBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Classes of one module that run in one JVM. A job without classes runs the command of {@code ./troupe} that has its name. */
record TestJob(String name, Load load, List<TestClass> classes) {
    /** The jobs with whole nodes wait for the preparations, while the tests of the modules use the other cores. */
    static final TestJob TRAINING = new TestJob("train", Load.PREPARATION, List.of());

    /** The tags of classes that need a release or downloads, which the command {@code build-TAG} prepares. */
    private static final List<String> PREPARED_TAGS =
            List.of("last-release", "older-release", "refused-release", "example-projects", "known-bugs", "artifacts");

    /** How much of the machine a job needs. Jobs start in this order. */
    enum Load {
        /** Work that waits for no real time. It gets the processor only while no other job wants it. */
        BACKGROUND(0),
        /** What builds the programs of nodes. */
        PREPARATION(65),
        /** The integration tests of a module, one after the other. They mostly wait for a disk, a runtime or a timeout. */
        INTEGRATION(45),
        /** The unit tests of a module, several at a time. */
        UNIT(65),
        /** Classes with their own nodes, one after the other. */
        OWN_CLUSTER(100),
        /** The classes that share a cluster of one node, several at a time. */
        SHARED_CLUSTER(200),
        /** Classes whose members hold elections, or whose machines have fixed names. */
        ALONE(Integer.MAX_VALUE);

        /** Of one core. */
        final int percent;

        Load(int percent) {
            this.percent = percent;
        }

        static Load of(TestClass test) {
            if (test.hasTag("background")) {
                return BACKGROUND;
            } else if (test.isUnitTest()) {
                return UNIT;
            } else if (test.has("OwnCluster")) {
                return test.has("Isolated") ? ALONE : OWN_CLUSTER;
            } else if (test.startsNodes()) {
                return SHARED_CLUSTER;
            }
            return test.has("Isolated") ? ALONE : INTEGRATION;
        }
    }

    /** Large jobs come first, so that small ones fill the gaps at the end. */
    static List<TestJob> of(List<TestClass> classes) {
        List<TestJob> jobs = new ArrayList<>();
        classes.stream()
                .collect(groupingBy(TestJob::nameFor))
                .forEach((name, same) -> jobs.add(new TestJob(name, Load.of(same.getFirst()), same)));
        if (classes.stream().anyMatch(TestClass::startsNodes)) {
            jobs.add(TRAINING);
        }
        for (String tag : PREPARED_TAGS) {
            if (classes.stream().anyMatch(test -> test.hasTag(tag))) {
                jobs.add(new TestJob("build-" + tag, Load.PREPARATION, List.of()));
            }
        }
        jobs.sort(Comparator.comparing(TestJob::load)
                .thenComparingInt(job -> -job.classes().size())
                .thenComparing(TestJob::name));
        return jobs;
    }

    private static String nameFor(TestClass test) {
        return test.module().getFileName()
                + switch (Load.of(test)) {
                    case BACKGROUND -> ".background";
                    case PREPARATION -> throw new IllegalStateException("no class is a preparation: " + test.name());
                    case UNIT -> ".unit";
                    case INTEGRATION, SHARED_CLUSTER -> ".integration";
                    case OWN_CLUSTER, ALONE -> "." + test.shape().orElse(test.simpleName());
                };
    }

    boolean isCommand() {
        return classes.isEmpty();
    }

    boolean startsNodes() {
        return classes.stream().anyMatch(TestClass::startsNodes);
    }

    Path module() {
        return classes.getFirst().module();
    }
}
