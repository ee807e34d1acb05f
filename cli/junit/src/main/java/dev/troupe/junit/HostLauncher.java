package dev.troupe.junit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** One way to run {@code troupe test-host}: on this machine, or in a container. The caller must hold the lock of the home directory. */
interface HostLauncher {
    /** Differs for each program that could be started. */
    String identity() throws IOException;

    /** Creates the directory of a new host, with a private directory {@code host} in it. */
    Path createDirectory() throws IOException;

    /** Prepares the process. It needs no input. */
    ProcessBuilder command(Path directory, List<String> options);

    /** Notes a host that has started, so that other JVMs find it, and later runs find its remains. */
    void register(String name, Path directory, Process host) throws IOException;

    /** The directory that was registered under this name. */
    Optional<Path> directoryOf(String name) throws IOException;

    /** @param said the output of a host that has not started */
    String explainFailure(String said) throws IOException, InterruptedException;

    /** The words of the command that opens a recording, without its file. */
    List<String> openCommand();
}
