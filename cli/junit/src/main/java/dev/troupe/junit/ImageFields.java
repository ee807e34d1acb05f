package dev.troupe.junit;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes this JVM's program to the host, which makes images of it. */
final class ImageFields {
    private ImageFields() {}

    static HostRequest addProgram(HostRequest request) {
        return request.with("java-home", System.getProperty("java.home")).with("class-path", classPath());
    }

    static HostRequest addRun(HostRequest request, Class<?> mainClass, List<String> arguments) {
        // Newer JDKs also start methods that are not public, not static or without parameters.
        boolean hasMain = Stream.<Class<?>>iterate(mainClass, type -> type != null, Class::getSuperclass)
                .flatMap(type -> Stream.concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getMethods())))
                .anyMatch(method -> method.getName().equals("main"));
        if (!hasMain) {
            throw new ClusterException(mainClass.getName() + " cannot run as a pod, because it has no method main");
        }
        request.withAll("argument", arguments);
        return addProgram(request).with("main-class", mainClass.getName());
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path"), System.getProperty("jdk.module.path", ""))
                .flatMap(path -> Stream.of(path.split(File.pathSeparator)))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath())
                .filter(entry -> !ProgramArtifact.isOne(entry))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
