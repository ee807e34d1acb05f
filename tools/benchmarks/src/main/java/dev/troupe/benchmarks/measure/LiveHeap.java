package dev.troupe.benchmarks.measure;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The memory that the objects of a running JVM need, after a collection of its garbage. */
public final class LiveHeap {
    /** A line of the histogram: rank, instances, bytes, class. */
    private static final Pattern CLASS = Pattern.compile("^ *\\d+: +\\d+ +(\\d+) +(\\S+)", Pattern.MULTILINE);

    /** Fills gaps between objects. */
    private static final String FILLER = "FillerElement";

    private LiveHeap() {}

    /** Returns bytes. */
    public static long bytes(long jvm) throws IOException {
        Matcher matcher = CLASS.matcher(Jcmd.run(jvm, "GC.class_histogram"));
        long sum = 0;
        while (matcher.find()) {
            if (!matcher.group(2).contains(FILLER)) {
                sum += Long.parseLong(matcher.group(1));
            }
        }
        if (sum == 0) {
            throw new IOException("the JVM " + jvm + " does not list its objects");
        }
        return sum;
    }
}
