package dev.troupe.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The services and scopes in which Troupe runs its own programs. The slices of pods are not among them. */
class SystemdUnitsTest {
    @Test
    void noneOfThemUsesSwap() throws IOException {
        List<Path> sources = new ArrayList<>(CheckoutFiles.endingWith(".service"));
        CheckoutFiles.endingWith(".java").stream()
                .filter(file -> file.toString().contains("/src/main/"))
                .forEach(sources::add);
        List<Path> units = new ArrayList<>();
        for (Path source : sources) {
            String text = Files.readString(source);
            if (text.contains("[Service]") || text.contains("systemd-run ")) {
                units.add(source);
            }
        }

        assertThat(units)
                .contains(CheckoutFiles.ROOT.resolve("packaging/systemd/troupe.service"))
                .allSatisfy(unit -> assertThat(unit).content().containsPattern("(?m)(^ *|-p )MemorySwapMax=0\\b"));
    }
}
