package dev.troupe.multijvm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.kubectl.KubectlProgram;
import dev.troupe.kubectl.ProgramDownload;
import dev.troupe.kubectl.ProgramRelease;
import dev.troupe.pki.KubeconfigContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The real kubectl. */
public final class Kubectl {
    private static final int TIMEOUT_SECONDS = 170;

    private final Path program;
    private final Path kubeconfig;
    private Map<String, String> environment = Map.of();

    private Kubectl(Path program, Path kubeconfig) {
        this.program = program;
        this.kubeconfig = kubeconfig;
    }

    /** kubectl's output. */
    public record Result(int exitCode, String out, String err) {
        /** Both streams, for assertions about what a user sees. */
        public String all() {
            return out + err;
        }
    }

    public static Kubectl of(Path kubeconfig) {
        try {
            return new Kubectl(KubectlProgram.matching(), kubeconfig);
        } catch (IOException e) {
            throw new IllegalStateException("no kubectl for the tests", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    public static Kubectl ofVersion(int minor, Path kubeconfig) throws IOException, InterruptedException {
        return new Kubectl(KubectlProgram.ofVersion(minor), kubeconfig);
    }

    public Path program() {
        return program;
    }

    /** The same kubectl, with this default namespace. */
    public Kubectl in(String namespace) {
        return changed(config -> config.withObject("/contexts/0/context").put("namespace", namespace));
    }

    /** The same kubectl with another configuration file. */
    public Kubectl with(Path otherKubeconfig) {
        return new Kubectl(program, otherKubeconfig);
    }

    /** The same kubectl, which uses no WebSockets for streams. */
    public Kubectl overSpdy() {
        Kubectl copy = with(kubeconfig);
        copy.environment =
                Map.of("KUBECTL_REMOTE_COMMAND_WEBSOCKETS", "false", "KUBECTL_PORT_FORWARD_WEBSOCKETS", "false");
        return copy;
    }

    /** The same kubectl, with a bearer token and no certificate. */
    public Kubectl withToken(String token) {
        return changed(config -> config.withObject("/users/0").putObject("user").put("token", token));
    }

    private Kubectl changed(Consumer<ObjectNode> change) {
        try {
            KubeconfigContext context = KubeconfigContext.current(kubeconfig);
            ObjectNode config =
                    context.standalone(context.clusterName(), context.server().toString());
            change.accept(config);
            Path copy = Files.createTempFile(kubeconfig.getParent(), "kubeconfig-", "");
            return with(Files.writeString(copy, config.toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** helm, which is used in the same way. */
    public Kubectl helm() throws IOException, InterruptedException {
        return new Kubectl(ProgramDownload.get(ProgramRelease.HELM), kubeconfig);
    }

    /** Runs a command that must succeed; gives its output. */
    public String run(String... arguments) {
        Result result = attempt("", arguments);
        if (result.exitCode() != 0) {
            throw new AssertionError(
                    program.getFileName() + " " + String.join(" ", arguments) + " failed: " + result.all());
        }
        return result.out();
    }

    /** Runs a command that must succeed and prints JSON. */
    public JsonNode json(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("-o");
        all.add("json");
        return Json.read(run(all.toArray(String[]::new)));
    }

    /** {@code kubectl apply -f -}, which must succeed. */
    public String apply(String manifest) {
        Result result = attempt(manifest, "apply", "-f", "-");
        if (result.exitCode() != 0) {
            throw new AssertionError("kubectl apply failed: " + result.all() + "\n" + manifest);
        }
        return result.out();
    }

    /** Runs a command that may fail. */
    public Result attempt(String input, String... arguments) {
        try {
            return finish(start(arguments), input, List.of(arguments));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a command as at a user's terminal, with script(1), and types the input there. */
    public Result atTerminal(String input, String... arguments) {
        List<String> command = terminalCommand(arguments);
        try {
            return finish(start(command), input, command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As {@link #atTerminal}, without waiting. kubectl is a descendant of the process. */
    public Process startAtTerminal(String... arguments) throws IOException {
        return start(terminalCommand(arguments));
    }

    private List<String> terminalCommand(String... arguments) {
        return List.of("script", "-q", "-e", "-c", program + " " + String.join(" ", arguments), "/dev/null");
    }

    private static Result finish(Process process, String input, List<String> command) throws IOException {
        StringBuffer out = new StringBuffer();
        StringBuffer err = new StringBuffer();
        Thread outReader = Thread.ofVirtual().start(() -> copy(process.inputReader(StandardCharsets.UTF_8), out));
        Thread errReader = Thread.ofVirtual().start(() -> copy(process.errorReader(StandardCharsets.UTF_8), err));
        try (var stdin = process.getOutputStream()) {
            stdin.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException ended) {
            // A command that rejects its arguments does not read its input.
        }
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("a command did not end: " + command + " said " + out + err);
            }
            outReader.join();
            errReader.join();
            return new Result(process.exitValue(), out.toString(), err.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /** Starts a command in parallel to the test; the caller ends it. */
    public Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(program.toString());
        command.addAll(List.of(arguments));
        return start(command);
    }

    private Process start(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment()
                .putAll(Map.of(
                        "KUBECONFIG",
                        kubeconfig.toString(),
                        "HOME",
                        kubeconfig.resolveSibling("home").toString()));
        builder.environment().put("GOGC", "off"); // saves a third of its processor time
        builder.environment().putAll(environment);
        return builder.start();
    }

    private static void copy(BufferedReader reader, StringBuffer buffer) {
        char[] chunk = new char[8192];
        try (reader) {
            for (int count = reader.read(chunk); count >= 0; count = reader.read(chunk)) {
                buffer.append(chunk, 0, count);
            }
        } catch (IOException closed) {
            // The process was ended.
        }
    }
}
