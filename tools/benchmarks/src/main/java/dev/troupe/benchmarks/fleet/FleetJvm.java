package dev.troupe.benchmarks.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.host.process.Subprocess;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts a {@link FleetMain} and asks it. */
final class FleetJvm implements AutoCloseable {
    /** The field that names a {@link Question}. */
    static final String QUESTION = "question";

    /** A collection that stops all workers for seconds would look like their failure. */
    private static final List<String> OPTIONS = List.of(
            "-XX:+UseG1GC",
            "-XX:MaxRAMPercentage=25",
            "-XX:InitialRAMPercentage=10",
            "-XX:+UseCompactObjectHeaders",
            "-XX:MaxInlineLevel=4",
            "-XX:FreqInlineSize=60",
            "-XX:InlineSmallCode=600",
            "-XX:ReservedCodeCacheSize=128m",
            "-XX:+ExitOnOutOfMemoryError",
            "-Xss512k",
            "-Djdk.httpclient.windowsize=262144",
            "-Xlog:disable",
            "-Xlog:all=warning:stderr",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    private final Process process;
    private final BufferedWriter questions;
    private final BufferedReader answers;
    private final Path log;

    /** What a number is asked for. */
    enum Question {
        /** Tells the size of the cluster; the number of workers. */
        EXPECT,
        /** Starts a worker; the number of workers. */
        START,
        /** Workers that have registered. */
        REGISTERED,
        /** The containers of all workers. */
        CONTAINERS,
        /** Workers that have a revision of an object. */
        HAVE
    }

    /** @param arguments of {@link FleetMain#main} */
    FleetJvm(FleetMachine machine, List<String> arguments, Path log) throws IOException {
        List<String> command = new ArrayList<>(machine.enter());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), FleetMain.class.getName()));
        command.addAll(arguments);
        this.log = log;
        this.process = new ProcessBuilder(command).redirectError(log.toFile()).start();
        this.questions = process.outputWriter(StandardCharsets.UTF_8);
        this.answers = process.inputReader(StandardCharsets.UTF_8);
    }

    ProcessHandle process() {
        return process.toHandle();
    }

    long ask(Question question, ObjectNode details) throws IOException {
        questions.write(details.put(QUESTION, question.name()).toString());
        questions.newLine();
        questions.flush();
        String answer = answers.readLine();
        if (answer == null) {
            throw new IOException("a JVM of workers has ended: " + Subprocess.output("tail", log.toString()));
        }
        return Long.parseLong(answer);
    }

    /** Its workers become silent, and their connections stay open, as after a power failure. */
    void freeze() throws IOException {
        Subprocess.output("kill", "-STOP", Long.toString(process.pid()));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
