package dev.troupe.rules;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.TroupeAnnotations;
import dev.troupe.api.TroupeAnnotations.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of annotations is complete, and its page is generated from it. */
class AnnotationsTest {
    private static final Path PAGE = CheckoutFiles.ROOT.resolve("docs/reference/annotations.md");
    private static final Pattern KEY = Pattern.compile("(?<![a-z.])[a-z.]*troupe\\.dev/(?!v1)[\\w-]*");

    private static final Pattern VALUE =
            Pattern.compile("every=\\S+\\d|\\d+[smhd]|(?<=^|or |exactly )[a-z-]+(?= or|$)");

    /** Names of conditions, controllers, finalizers, taints, types of Secrets, and what is not in an object's metadata. */
    private static final List<String> OTHER_NAMES = List.of("""
            troupe.dev/ .troupe.dev/ bgp.troupe.dev/ troupe.dev/NodeLost troupe.dev/CertificatesReady troupe.dev/gateway
            troupe.dev/ingress troupe.dev/pod local.troupe.dev/volume-operation local.troupe.dev/volume-move
            troupe.dev/start troupe.dev/service-account-keys troupe.dev/rollout-guard
            runtime.troupe.dev/host-ports bgp.troupe.dev/NAME""".split("\\s+", -1));

    private static final String TEXT = """
            # Annotations

            <!-- AnnotationsTest generates this page from annotations.txt in lib/api. -->

            kubectl prints a warning if a key under `troupe.dev` is unknown, stands where it has no effect, or has a value that Troupe does not
            understand. This includes templates of pods and claims. To check a manifest, run `kubectl apply --dry-run=server --warnings-as-errors -f FILE`.

            ## Values

            - Words may be written in upper or lower case. `yes`, `on`, `t` and `1` mean `true`, and `no`, `off`, `f` and `0` mean `false`. Where `off`
              is listed, `false` and `no` mean the same.
            - A time has the units `d`, `h`, `m`, `s` or `ms`, as in `90s`, `1.5h` or `1d12h`.
            - A value that is not understood is ignored. Where that would be unsafe, it is read as the column "otherwise" says. Existing snapshots, backups
              and standby copies [go on as before](local-volumes.md#mistyped-schedules).

            ## Annotations that you set

            The annotation of a workload overrides that of its Namespace, and that of a claim or volume overrides that of its StorageClass. Put those of
            a Pod into the workload's template. None of these keys works as a label or as a parameter of a StorageClass.

            | annotation | on | value | otherwise | meaning |
            |---|---|---|---|---|
            %s
            ## Annotations that Troupe writes

            Other keys that you see under `troupe.dev` are internal. Leave them as they are.

            | annotation | on | meaning |
            |---|---|---|
            %s
            ## OpenTofu and Terraform

            The provider `kubernetes` plans to remove annotations that your configuration lacks. Tell it to ignore those that Troupe writes:

            ```hcl
            provider "kubernetes" {
              ignore_annotations = [
            %s  ]
            }
            ```

            A few of these keys are also yours to set. The provider still tracks such a key on each resource whose configuration has it.

            The provider does not apply this list to pod templates. Add this to a workload that has `troupe.dev/restart-on-change`:

            ```hcl
            lifecycle {
              ignore_changes = [spec[0].template[0].metadata[0].annotations["troupe.dev/restarted-for"]]
            }
            ```
            """;

    @Test
    void everyKeyOfTheMainCodeIsInTheTable() throws IOException {
        Set<String> keys = new TreeSet<>();
        for (Path file : CheckoutFiles.endingWith("")) {
            if (CheckoutFiles.ROOT.relativize(file).toString().matches("(?!tools/).*/src/main/.*\\.(java|yaml|conf)")) {
                String text = Files.readString(file);
                if (text.contains("troupe.dev/")) {
                    KEY.matcher(text).results().forEach(key -> keys.add(key.group()));
                }
            }
        }
        assertThat(keys).containsAll(OTHER_NAMES);
        OTHER_NAMES.forEach(keys::remove);
        TroupeAnnotations.TABLE.forEach(row -> row.keys().forEach(keys::remove));

        assertThat(keys).as("keys that annotations.txt in lib/api lacks").isEmpty();
    }

    @Test
    void theCommittedPageIsUpToDate() throws IOException {
        String text = page();
        if (Boolean.getBoolean("troupe.regenerate")) {
            Files.writeString(PAGE, text);
        }
        assertThat(PAGE)
                .as("The page is outdated. Run: ./troupe test AnnotationsTest -Dtroupe.regenerate=true")
                .hasContent(text);
    }

    @SuppressWarnings("InlineFormatString") // the page would bury the method
    private static String page() {
        return TEXT.formatted(
                rows(true).map(AnnotationsTest::line).collect(joining()),
                rows(false).map(AnnotationsTest::line).collect(joining()),
                rows(false)
                        .flatMap(row -> row.keys().stream())
                        .sorted()
                        .map(key -> "    \"^" + key.replace(".", "\\\\.") + "$\",\n")
                        .collect(joining()));
    }

    private static Stream<Row> rows(boolean forUsers) {
        return TroupeAnnotations.TABLE.stream()
                .filter(row -> row.isForUsers() == forUsers && !row.meaning().isEmpty());
    }

    private static String line(Row row) {
        String fallback = row.fallback().isEmpty() ? "" : '`' + row.fallback() + "` ";
        String values =
                row.isForUsers() ? VALUE.matcher(row.values()).replaceAll("`$0`") + " | " + fallback + "| " : "";
        return "| `" + String.join("`, `", row.keys()) + "` | " + String.join(", ", row.kinds()) + " | " + values
                + row.meaning() + " |\n";
    }
}
