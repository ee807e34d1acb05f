package dev.troupe.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JvmOptionsTest {
    @ParameterizedTest
    @CsvSource({"0, 1, 224", "512, 1, 224", "4096, 1, 1024", "4096, 3, 341", "24576, 3, 2048", "1048576, 1, 4096"})
    void nodesShareAQuarterOfTheMemory(long memoryMebibytes, int nodes, long heapMebibytes) {
        assertThat(JvmOptions.maxHeapMebibytes(memoryMebibytes << 20, nodes)).isEqualTo(heapMebibytes);
    }

    @ParameterizedTest
    @CsvSource({
        // a machine with one core and 512 MB, with two cores and 2 or 24 GB; three nodes on eight cores
        "1, 224, -XX:+UseSerialGC -XX:MaxNewSize=16m -Xms64m -XX:TieredStopAtLevel=1",
        "2, 512, -XX:+UseSerialGC -XX:MaxNewSize=32m -Xms64m -XX:MaxInlineLevel=4",
        "2, 4096, -XX:+UseSerialGC -XX:NewSize=16m -XX:MaxNewSize=64m -Xms64m -XX:MaxInlineLevel=4",
        // many cores without memory; eight cores and 32 GB; 32 cores
        "8, 512, -XX:+UseSerialGC -XX:MaxNewSize=32m -Xms64m -XX:MaxInlineLevel=4",
        "8, 4096, -XX:+UseG1GC -Xms128m",
        "32, 4096, -XX:+UseG1GC -Xms128m",
    })
    void compilerCollectorAndHeapFollowTheMachine(int cores, long heapMebibytes, String expected) {
        List<String> options = JvmOptions.sized(cores, heapMebibytes);
        assertThat(options).contains("-Xmx" + heapMebibytes + "m").contains(expected.split(" "));
        assertThat(options.contains("-XX:TieredStopAtLevel=1")).isEqualTo(cores == 1);
    }

    /** A package's cache is created on one processor, and used on others. */
    @Test
    void theCacheHasNoMachineCode(@TempDir Path home) {
        assertThat(List.of(JvmOptions.forTraining(home, home.resolve("cache"), true), JvmOptions.forNode(home, 1)))
                .allSatisfy(options -> assertThat(options).contains("-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching"));
    }

    @ParameterizedTest
    @CsvSource({"1, true, simulation.aot", "1, false, troupe.aot", "2, true, troupe.aot"})
    void aSimulationWithoutTheOptimizingCompilerTakesTheSmallCache(
            int cores, boolean exists, String expected, @TempDir Path home) throws IOException {
        Path program =
                Files.createDirectories(home.resolve("cli/target/program")).toRealPath();
        Files.createFile(JvmOptions.cache(home));
        if (exists) {
            Files.createFile(JvmOptions.simulationCache(home));
        }
        assertThat(JvmOptions.forSimulation(home, cores)).contains("-XX:AOTCache=" + program.resolve(expected));
    }

    /** The last option counts. Only methods that the training run optimizes have a profile in the cache. */
    @Test
    void theTrainingRunOptimizes(@TempDir Path home) {
        assertThat(JvmOptions.forTraining(home, home.resolve("cache"), true))
                .filteredOn(option -> option.startsWith("-XX:TieredStopAtLevel"))
                .last()
                .isEqualTo("-XX:TieredStopAtLevel=4");
    }
}
