package dev.troupe.app.aotcache;

import dev.troupe.node.adapter.CriRuntime;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.jar.JarFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the classes that a real node needs and a training run does not, because it has no containers and no
 * packets. The JVM's cache contains only classes that were loaded.
 */
final class TrainingClasses {
    private static final Logger LOG = LoggerFactory.getLogger(TrainingClasses.class);
    private static final String SUFFIX = ".class";

    private TrainingClasses() {}

    /**
     * @param libraries the folder with the jars
     * @param directory an existing folder
     */
    static void load(Path libraries, Path directory) throws IOException, ClassNotFoundException {
        askRuntime(directory.resolve("absent.sock"));
        // The initializer of each loads more than a hundred other classes.
        Class.forName("dev.troupe.node.adapter.cri.Cri");
        Class.forName("org.xbill.DNS.Type");
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(libraries, "*.jar")) {
            for (Path jar : jars) {
                loadOwn(jar);
            }
        }
    }

    /** The attempt to connect needs most classes of gRPC. */
    private static void askRuntime(Path socket) {
        try (CriRuntime runtime = new CriRuntime(socket)) {
            runtime.version().toCompletableFuture().join();
        } catch (CompletionException noRuntime) {
            LOG.debug("as expected: {}", noRuntime.getMessage());
        }
    }

    private static void loadOwn(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            file.stream()
                    .map(entry -> entry.getName())
                    .filter(name -> name.startsWith("dev/troupe/") && name.endsWith(SUFFIX))
                    .forEach(TrainingClasses::load);
        }
    }

    private static void load(String file) {
        String name = file.substring(0, file.length() - SUFFIX.length()).replace('/', '.');
        try {
            Class.forName(name, false, TrainingClasses.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError notNeeded) {
            LOG.debug("{} is not loaded: {}", name, notNeeded.toString());
        }
    }
}
