package dev.troupe.persistence.database;

import dev.troupe.host.process.Subprocess;
import dev.troupe.host.process.ThisUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;

/** Runs programs as the owner of the PostgreSQL files; a different user only if this process is root. */
final class SystemUser {

    private final String name;
    private final boolean switches;

    SystemUser(String name) {
        this.name = name;
        this.switches = ThisUser.isRoot();
    }

    /**
     * The command line that runs {@code command} as this user in its own session, so that it can outlive this process.
     */
    List<String> commandLine(List<String> command) throws IOException {
        List<String> line = new ArrayList<>(List.of("setsid"));
        if (switches) {
            line.addAll(List.of("setpriv", "--reuid=" + name, "--regid=" + groupId(), "--clear-groups", "--"));
        }
        line.addAll(command);
        return line;
    }

    /** Runs a program to its end and returns its output. */
    String run(List<String> command) throws IOException {
        return run(command, "");
    }

    /** The same with this input. */
    String run(List<String> command, String input) throws IOException {
        return execute(commandLine(command), input);
    }

    /** Makes this user and its group the owners of a directory and its content. */
    void ownTree(Path root) throws IOException {
        if (switches) {
            Subprocess.output("chown", "-R", name + ":", root.toString());
        }
    }

    /** Makes this user the owner of a file or directory. */
    void own(Path path) throws IOException {
        if (switches) {
            UserPrincipal owner =
                    path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(name);
            if (!Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).equals(owner)) {
                Files.setOwner(path, owner);
            }
        }
    }

    /**
     * Restricts a parent directory of this user's files: only its owner and this user have access, and this user can
     * only open entries whose names it knows.
     */
    void passThrough(Path folder) throws IOException {
        if (switches) {
            // Set the group first, so that a running server always has access.
            Files.setAttribute(folder, "unix:gid", Integer.parseInt(groupId()));
        }
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(switches ? "rwx--x---" : "rwx------"));
    }

    private String groupId() throws IOException {
        return Subprocess.output("id", "-g", name).strip();
    }

    /** The current directory may be inaccessible to the user. */
    private static String execute(List<String> command, String input) throws IOException {
        List<String> inRoot = new ArrayList<>(List.of("sh", "-c", "cd / && exec \"$@\"", "sh"));
        inRoot.addAll(command);
        return Subprocess.output(inRoot, input);
    }
}
