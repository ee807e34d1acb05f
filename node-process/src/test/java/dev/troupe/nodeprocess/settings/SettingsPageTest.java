package dev.troupe.nodeprocess.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SettingsPageTest {
    private static final Path PAGE = Path.of("../docs/reference/settings.md");

    @Test
    void theCommittedPageIsUpToDate() throws IOException {
        String text = SettingsPage.text();
        if (Boolean.getBoolean("troupe.regenerate")) {
            Files.writeString(PAGE, text);
        }
        assertThat(PAGE)
                .as(
                        "docs/reference/settings.md is outdated. Run: ./troupe test SettingsPageTest -Dtroupe.regenerate=true")
                .hasContent(text);
    }

    @Test
    void everySettingIsOnThePage() throws IOException {
        String text = SettingsPage.text();
        Config all = SettingsCheck.ownDefaults()
                .withFallback(SettingsCheck.withoutDefault())
                .resolve();
        assertThat(all.entrySet()).hasSizeGreaterThan(100).allSatisfy(setting -> {
            String row = SettingsCheck.OPEN.stream()
                    .filter(open -> setting.getKey().startsWith(open + '.'))
                    .findFirst()
                    .orElse(setting.getKey());
            assertThat(text).contains("| `" + row + "` |");
        });
    }

    @Test
    void writesASectionForEachGroupWithAComment() {
        Config defaults = ConfigFactory.parseString("""
                # The shop; see docs/town/shop.md.
                troupe.shop {
                  # When it
                  # opens.
                  opens = 8 h
                  # Open | closed.
                  door.sign = ""
                  # Prices.
                  prices {}
                }
                """);
        Config withoutDefault = ConfigFactory.parseString("# Who owns it.\ntroupe.owner = x");
        assertThat(SettingsPage.sections(defaults, withoutDefault)).endsWith("""
                | `troupe.owner` | none | Who owns it. |

                ## troupe.shop

                The shop; see [shop.md](../town/shop.md).

                | setting | default | meaning |
                |---|---|---|
                | `troupe.shop.opens` | `8 h` | When it opens. |
                | `troupe.shop.door.sign` | `""` | Open \\| closed. |
                | `troupe.shop.prices` | `{}` | Prices. |
                """);
    }

    @Test
    void refusesASettingWithoutDescription() {
        Config defaults = ConfigFactory.parseString("# The shop.\ntroupe.shop {\n# Both.\nopens = 8\ncloses = 20\n}");
        assertThatThrownBy(() -> SettingsPage.sections(defaults, ConfigFactory.empty()))
                .hasMessageStartingWith("troupe.shop.closes has no description");
    }
}
