package dev.troupe.benchmarks.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/**
 * How much of a node's processor time some classes use, as the JVM's profiler sees it.
 *
 * @param samples how often it has looked at a thread that ran Java code
 * @param matching how often this was a method of one of the classes, or one of the JDK that it had called
 */
public record FrameShare(long samples, long matching) {
    private static final String RECORDING = "troupe-bench";
    private static final Pattern JDK = Pattern.compile("(java|jdk|sun)\\..*");

    /** Some work. */
    public interface Work {
        void run() throws Exception;
    }

    /**
     * Measures the node during the work.
     *
     * @param classes matches their full names
     */
    public static FrameShare during(NodeProcesses node, Pattern classes, Work work) throws Exception {
        Path file = Files.createTempFile("troupe-bench", ".jfr");
        try {
            Jcmd.run(node.jvm(), "JFR.start", "name=" + RECORDING, "settings=profile");
            work.run();
            Jcmd.run(node.jvm(), "JFR.stop", "name=" + RECORDING, "filename=" + file);
            return of(file, classes);
        } finally {
            Files.delete(file);
        }
    }

    private static FrameShare of(Path recording, Pattern classes) throws IOException {
        long samples = 0;
        long matching = 0;
        try (RecordingFile events = new RecordingFile(recording)) {
            while (events.hasMoreEvents()) {
                RecordedEvent event = events.readEvent();
                if (event.getEventType().getName().equals("jdk.ExecutionSample") && event.getStackTrace() != null) {
                    samples++;
                    boolean matches = event.getStackTrace().getFrames().stream()
                            .map(frame -> frame.getMethod().getType().getName())
                            .filter(name -> !JDK.matcher(name).matches())
                            .findFirst()
                            .filter(name -> classes.matcher(name).matches())
                            .isPresent();
                    matching += matches ? 1 : 0;
                }
            }
        }
        if (samples == 0) {
            throw new IOException("the JVM's recording contains no samples");
        }
        return new FrameShare(samples, matching);
    }
}
